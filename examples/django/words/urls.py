# mypy: allow-untyped-decorators
from django.contrib.auth.views import LoginView
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.urls import path
from django.views.decorators.csrf import csrf_exempt

from words.models import Document, Total
from words.orders import new_order, receipt
from words.tasks import count_words


def health(request: HttpRequest) -> HttpResponse:
    """Does not query the database: a failover must not take every web pod out of service."""
    return HttpResponse("ok")


@csrf_exempt  # for programs, and it uses no session
def documents(request: HttpRequest) -> HttpResponse:
    if request.method == "POST":
        document = Document.objects.create(text=request.body.decode(errors="replace"))
        count_words.delay(document.id)
        return JsonResponse({"id": document.id}, status=202)
    return JsonResponse({"documents": list(Document.objects.order_by("-id").values("id", "words", "runs")[:1000])})


def total(request: HttpRequest) -> HttpResponse:
    return JsonResponse(Total.objects.values("words").first() or {"words": 0})


urlpatterns = [
    path("healthz", health),
    path("documents", documents),
    path("total", total),
    path("accounts/login/", LoginView.as_view()),
    path("orders/new", new_order),
    path("orders/<int:number>", receipt),
]
