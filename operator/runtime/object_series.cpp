#include "runtime/object_series.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>
#include <utility>

namespace runtime {
namespace {

void appendLabelValue(std::string_view value, std::string& page) {
    page += '"';
    for (char byte : value) {
        if (byte == '"' || byte == '\\' || byte == '\n') {
            page += '\\';
        }
        page += byte == '\n' ? 'n' : byte;
    }
    page += '"';
}

void appendSample(const kube::ObjectKey& object, const ObjectSeries::Id& id, double value,
                  std::string& page) {
    std::array<std::pair<std::string_view, std::string_view>, 3> labels{
        {{"name", object.name}, {"namespace", object.namespace_}, {id.label, id.value}}};
    std::ranges::sort(labels);
    page += id.metric;
    char separator = '{';
    for (const auto& [label, text] : labels) {
        if (!label.empty()) {
            page.append(1, std::exchange(separator, ',')).append(label) += '=';
            appendLabelValue(text, page);
        }
    }
    constexpr int kDigits = 16;
    std::array<char, 32> number{};
    auto written =
        std::to_chars(number.begin(), number.end(), value, std::chars_format::general, kDigits);
    page.append("} ").append(number.data(), written.ptr) += '\n';
}

}  // namespace

void ObjectSeries::define(const std::string& metric, const std::string& type,
                          const std::string& help) {
    const std::lock_guard lock(mutex_);
    headers_[metric] = "# HELP " + metric + " " + help + "\n# TYPE " + metric + " " + type + "\n";
}

double& ObjectSeries::valueOf(const kube::ObjectKey& object, const Id& id) {
    const auto place = static_cast<size_t>(std::ranges::find(ids_, id) - ids_.begin());
    if (place == ids_.size()) {
        ids_.push_back(id);
    }
    auto& samples = samples_[object];
    for (auto& sample : samples) {
        if (sample.id == place) {
            return sample.value;
        }
    }
    // Grow the vector by one. An object soon has all its series, so doubling would waste memory.
    samples.reserve(samples.size() + 1);
    return samples.emplace_back(Sample{.id = place, .value = 0}).value;
}

void ObjectSeries::set(const kube::ObjectKey& object, const Id& id, double value) {
    const std::lock_guard lock(mutex_);
    valueOf(object, id) = value;
}

void ObjectSeries::add(const kube::ObjectKey& object, const Id& id, double by) {
    const std::lock_guard lock(mutex_);
    valueOf(object, id) += std::max(by, 0.0);  // a counter never falls
}

void ObjectSeries::remove(const kube::ObjectKey& object, const Id& id) {
    const std::lock_guard lock(mutex_);
    auto found = samples_.find(object);
    if (found == samples_.end()) {
        return;
    }
    std::erase_if(found->second, [&](const Sample& sample) { return ids_[sample.id] == id; });
    if (found->second.empty()) {
        samples_.erase(found);
    }
}

void ObjectSeries::replace(const kube::ObjectKey& object, const Id& metric,
                           const std::map<std::string, double>& values) {
    const std::lock_guard lock(mutex_);
    if (auto found = samples_.find(object); found != samples_.end()) {
        std::erase_if(found->second,
                      [&](const Sample& one) { return ids_[one.id].metric == metric.metric; });
        if (found->second.empty()) {
            samples_.erase(found);
        }
    }
    for (const auto& [label, value] : values) {
        valueOf(object, {metric.metric, metric.label, label}) = value;
    }
}

void ObjectSeries::appendTo(std::string& page) const {
    const std::lock_guard lock(mutex_);
    constexpr size_t kUsualLine = 128;
    page.reserve(page.size() + samples_.size() * ids_.size() * kUsualLine);
    for (const auto& [metric, header] : headers_) {
        std::string_view missing = header;
        for (const auto& [object, samples] : samples_) {
            for (const auto& sample : samples) {
                if (ids_[sample.id].metric == metric) {
                    page += std::exchange(missing, {});
                    appendSample(object, ids_[sample.id], sample.value, page);
                }
            }
        }
    }
}

}  // namespace runtime
