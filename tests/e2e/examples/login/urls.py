from django.contrib.auth.decorators import login_required
from django.contrib.auth.views import LoginView
from django.http import HttpRequest, HttpResponse
from django.urls import path


def health(request: HttpRequest) -> HttpResponse:
    return HttpResponse("ok")


@login_required
def profile(request: HttpRequest) -> HttpResponse:
    return HttpResponse(f"Signed in as {request.user}")


urlpatterns = [path("healthz", health), path("accounts/login/", LoginView.as_view()), path("accounts/profile/", profile)]
