// The process's Prometheus metrics. They use the names of controller-runtime and client-go, so that
// existing dashboards work. Thread-safe.
//
//   metrics.count("controller_runtime_reconcile_total",
//                 {{"controller", "scalableapp"}, {"result", "success"}});
//   runtime::Counter adds = metrics.counter("workqueue_adds_total", labels);
//   adds.add();                 // a handle avoids the lookup on hot paths
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace kube {
struct RequestInfo;
}

namespace prometheus {
class Counter;
class Gauge;
class Histogram;
}  // namespace prometheus

namespace runtime {

class ObjectSeries;

// Counter, Gauge and Histogram are handles to one series, which avoid a lookup on each update. A
// handle is valid as long as the Metrics that returned it.
class Counter {
  public:
    Counter() = default;
    void add(double by = 1) const;

  private:
    friend class Metrics;
    explicit Counter(prometheus::Counter* counter) : counter_(counter) {}
    prometheus::Counter* counter_ = nullptr;
};

class Gauge {
  public:
    Gauge() = default;
    void set(double value) const;

  private:
    friend class Metrics;
    explicit Gauge(prometheus::Gauge* gauge) : gauge_(gauge) {}
    prometheus::Gauge* gauge_ = nullptr;
};

class Histogram {
  public:
    Histogram() = default;
    void observe(double value) const;

  private:
    friend class Metrics;
    explicit Histogram(prometheus::Histogram* histogram) : histogram_(histogram) {}
    prometheus::Histogram* histogram_ = nullptr;
};

class Metrics {
  public:
    using Labels = std::map<std::string, std::string>;
    enum class Kind { Counter, Gauge, Histogram };

    Metrics();
    ~Metrics();
    Metrics(const Metrics&) = delete;
    Metrics& operator=(const Metrics&) = delete;

    // Registers a metric that the runtime does not define, before its first use. `buckets` are a
    // histogram's bounds in seconds, and default to a range from 5 ms to 60 s.
    void define(const std::string& name, Kind kind, const std::string& help,
                std::vector<double> buckets = {});

    // Exports a series with the value 0 before its first increment. Prometheus's rate() would
    // otherwise miss that increment.
    void create(const std::string& name, const Labels& labels);

    // These return a handle to a series, and create the series at 0 if it is new.
    Counter counter(const std::string& name, const Labels& labels);
    Gauge gauge(const std::string& name, const Labels& labels);
    Histogram histogram(const std::string& name, const Labels& labels);

    // These update a series by name. An unknown name is a bug, which aborts debug builds and is
    // otherwise logged.
    void count(const std::string& name, const Labels& labels, double by = 1);
    void set(const std::string& name, const Labels& labels, double value);
    void observe(const std::string& name, const Labels& labels, double seconds);

    // Returns the metrics that each reconciled object has (object_series.h).
    ObjectSeries& ofObjects();

    // Records a request in the rest_client_* metrics. Use it as ClientOptions::observe.
    void request(const kube::RequestInfo& info);
    // Sets the `host` label of rest_client_* metrics, and creates common series (GET 200) at 0.
    void setHost(const std::string& host);

    // Calls `refresh` before each text(), for values that are computed only when scraped.
    // Destroying the returned handle unregisters the callback and waits for a running call.
    std::shared_ptr<void> onScrape(std::function<void()> refresh);

    // Returns all metrics in the Prometheus text format, for GET /metrics.
    std::string text() const;

  private:
    struct Answers {
        Counter requests, retries;
    };
    struct Exchanges {
        Histogram duration, queued, requestBytes, responseBytes;
    };
    Answers answersOf(const std::string& method, const std::string& code);
    Exchanges exchangesOf(const std::string& method);

    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace runtime
