// Metrics that each of thousands of objects has, with the labels `name` and `namespace`.
//
//   metrics.ofObjects().define("scalableapp_ready", "gauge", "1 when ...");
//   metrics.ofObjects().set(key, {"scalableapp_ready"}, 1);
//   metrics.ofObjects().add(key, {"scalableapp_cdn_responses_total", "cache", "hit"}, 12);
//
// prometheus-cpp keeps a map of labels for each series and copies it at each scrape, which takes
// about a kilobyte. A series takes 16 bytes here.
//
// Thread safety: all members from any thread.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "kube/resource.h"

namespace runtime {

class ObjectSeries {
  public:
    // A metric, and the one further label that it may have. A program has a fixed number of these.
    struct Id {
        std::string metric;
        std::string label = {};
        std::string value = {};
        bool operator==(const Id&) const = default;
    };

    // Only defined metrics are shown. `type` is "gauge" or "counter".
    void define(const std::string& metric, const std::string& type, const std::string& help);

    void set(const kube::ObjectKey& object, const Id& id, double value);
    void add(const kube::ObjectKey& object, const Id& id, double by);
    void remove(const kube::ObjectKey& object, const Id& id);
    // All series of the metric at once, by the value of its label.
    void replace(const kube::ObjectKey& object, const Id& metric,
                 const std::map<std::string, double>& values);

    // It writes Prometheus's text format.
    void appendTo(std::string& page) const;

  private:
    struct Sample {
        size_t id;  // the place in ids_
        double value;
    };

    double& valueOf(const kube::ObjectKey& object, const Id& id);

    mutable std::mutex mutex_;
    std::map<std::string, std::string> headers_;  // by metric
    std::vector<Id> ids_;
    std::map<kube::ObjectKey, std::vector<Sample>> samples_;
};

}  // namespace runtime
