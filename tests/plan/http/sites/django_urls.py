from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.contrib.auth.views import LoginView
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import path
from django.views.decorators.cache import cache_control

from words.urls import urlpatterns as of_example


@cache_control(public=True, max_age=600)
def home(request: HttpRequest) -> HttpResponse:
    return HttpResponse(f"Welcome {request.user.get_username()}")


@login_required
def account(request: HttpRequest) -> HttpResponse:
    return HttpResponse(f"Signed in as {request.user}")


def save(request: HttpRequest) -> HttpResponse:
    messages.info(request, "Saved")
    return redirect("/notice")


def notice(request: HttpRequest) -> HttpResponse:
    return HttpResponse(" ".join(map(str, messages.get_messages(request))))


urlpatterns = [*of_example, path("", home), path("login", LoginView.as_view()), path("account", account), path("save", save),
               path("notice", notice)]
