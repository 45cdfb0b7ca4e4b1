# The load of `chaos suite --load`. Most visitors browse, and one in ten waits 9 s for a payment.
journeys:
  - name: browse
    weight: 9
    steps: [{name: products, path: /products}]
  - name: checkout
    timeoutSeconds: 10
    steps: [{name: pay, method: POST, path: "/wait?ms=9000"}]
