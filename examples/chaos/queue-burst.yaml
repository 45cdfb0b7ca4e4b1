# Publishes 200 messages at once and times the workers. The application's own workers process them, so choose a body
# that is safe to process many times. The shop's worker looks this order key up, finds no order, and rejects the message
# to the dead-letter queue.
apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata:
  name: queue-burst
spec:
  app: shop
  fault:
    type: QueueBurst
    durationSeconds: 120
    burst:
      queue: orders
      messages: 200
      body: no-such-order
  expectations:
    maxErrorSeconds: 30
    backlogClearedSeconds: 90
    webErrorPercent: 1
