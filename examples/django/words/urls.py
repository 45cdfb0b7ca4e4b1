# mypy: allow-untyped-decorators
from django.contrib.auth.views import LoginView
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.urls import path
from django.views.decorators.csrf import csrf_exempt

from words.models import Document, Total
from words.orders import new_order, receipt
from words.shards import in_each_shard, new_key
from words.tasks import count_words


def health(request: HttpRequest) -> HttpResponse:
    """Does not query the database: a failover must not take every web pod out of service."""
    return HttpResponse("ok")


@csrf_exempt  # for programs, and it uses no session
def documents(request: HttpRequest) -> HttpResponse:
    if request.method == "POST":
        document = Document(id=new_key(Document), text=request.body.decode(errors="replace"))
        document.save(force_insert=True)
        count_words.delay(document.id)
        return JsonResponse({"id": document.id}, status=202)
    latest = [row for shard in in_each_shard(Document) for row in shard.order_by("-id").values("id", "words", "runs")[:1000]]
    return JsonResponse({"documents": sorted(latest, key=lambda row: -int(row["id"]))[:1000]})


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
