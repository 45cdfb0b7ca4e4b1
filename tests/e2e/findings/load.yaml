# What the visitors of frail_site.py do. At 24 requests a second, a weight is the journey's rate.
journeys:
  - name: browse
    weight: 9
    timeoutSeconds: 5
    steps: [{name: offers, path: /offers, expectBody: offers}]
  - name: look
    weight: 4
    steps: [{name: product, path: /product, expectBody: socks}]
  - name: account
    weight: 5
    login: [{name: sign-in, method: POST, path: /login}]
    steps: [{name: basket, path: /basket, expectBody: items}]
  - name: order
    weight: 4
    timeoutSeconds: 5
    steps: [{name: place, method: POST, path: /orders}]
  - name: export
    weight: 2
    timeoutSeconds: 10
    steps: [{name: download, method: POST, path: /export, expectBody: exported}]
  - name: books
    closingCheck: true
    withinSeconds: 40
    steps:
      - {name: orders, path: /totals, expectBody: '"orders": {{succeeded.order}}'}
      - {name: jobs, path: /totals, expectBody: '"done": {{succeeded.order}}'}
