// Compact per-object metrics for thousands of objects, with the labels `name` and `namespace`.
//
//   metrics.ofObjects().define("scalableapp_ready", "gauge", "1 when ...");
//   metrics.ofObjects().set(key, {"scalableapp_ready"}, 1);
//
// prometheus-cpp keeps a map of labels for each series and copies it at each scrape, which takes
// about a kilobyte. A series takes 16 bytes here. Thread-safe.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "kube/resource.h"

namespace runtime {

class ObjectSeries {
  public:
    // Identifies a series by its metric's name and an optional extra label with its value. A
    // program must use only a bounded number of different Ids.
    struct Id {
        std::string metric;
        std::string label = {};
        std::string value = {};
        bool operator==(const Id&) const = default;
    };

    // Registers a metric. Only registered metrics are exported. `type` is "gauge" or "counter".
    void define(const std::string& metric, const std::string& type, const std::string& help);

    void set(const kube::ObjectKey& object, const Id& id, double value);
    void add(const kube::ObjectKey& object, const Id& id, double by);
    void remove(const kube::ObjectKey& object, const Id& id);
    // Replaces all of the object's series of `metric`. `values` is keyed by the value of the extra
    // label.
    void replace(const kube::ObjectKey& object, const Id& metric,
                 const std::map<std::string, double>& values);

    // Appends all series to `page` in the Prometheus text format.
    void appendTo(std::string& page) const;

  private:
    struct Sample {
        size_t id;  // an index into `ids_`
        double value;
    };

    double& valueOf(const kube::ObjectKey& object, const Id& id);

    mutable std::mutex mutex_;
    std::map<std::string, std::string> headers_;  // the HELP and TYPE lines, by metric
    std::vector<Id> ids_;
    std::map<kube::ObjectKey, std::vector<Sample>> samples_;
};

}  // namespace runtime
