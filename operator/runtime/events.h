// Records Kubernetes events (events.k8s.io/v1) about an object, and folds repeats into a series.
//
//   events.record({.regarding = reference, .type = runtime::EventType::Warning,
//                  .reason = "ImagePullBackOff", .action = "Reconcile", .note = message});
//
// record() is thread-safe and never blocks. It adds to a queue of 1000 events, and drops and counts
// new events when the queue is full. One thread sends them. That is enough because a failed event
// does not hold up the others (event_retries.h), and more threads would only add load to a slow
// server.
#pragma once

#include <memory>
#include <string>

#include "base/clock.h"
#include "kube/client.h"

namespace runtime {

class Metrics;

enum class EventType { Normal, Warning };

struct ObjectReference {
    std::string apiVersion;
    std::string kind;
    kube::ObjectKey key;
    std::string uid{};
};

struct Event {
    ObjectReference regarding;
    EventType type = EventType::Normal;
    std::string reason;  // a specific CamelCase word, and part of the API
    std::string action;  // what the controller was doing
    std::string note{};  // truncated to 1 kB
};

class EventRecorder {
  public:
    EventRecorder(kube::Client& client, std::string reportingController,
                  std::string reportingInstance, const base::Clock& clock,
                  Metrics* metrics = nullptr);
    ~EventRecorder();  // sends queued events for at most 2 s, then joins the thread
    EventRecorder(const EventRecorder&) = delete;
    EventRecorder& operator=(const EventRecorder&) = delete;

    void record(Event event);

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace runtime
