# mypy: allow-untyped-decorators
"""The pages of a user who is signed in."""
from django.contrib.auth.decorators import login_required
from django.forms import modelform_factory
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render

from words.models import Order

OrderForm = modelform_factory(Order, fields=["item"])


@login_required
def new_order(request: HttpRequest) -> HttpResponse:
    form = OrderForm(request.POST or None, instance=Order(user=request.user))
    if form.is_valid():
        return redirect(receipt, number=form.save().id)
    return render(request, "new_order.html", {"form": form, "user": request.user})


@login_required
def receipt(request: HttpRequest, number: int) -> HttpResponse:
    return render(request, "receipt.html", {"order": get_object_or_404(Order, id=number, user=request.user)})
