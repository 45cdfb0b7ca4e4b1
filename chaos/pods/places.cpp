#include "chaos/pods/places.h"

#include <algorithm>

namespace chaos::probes {
namespace {

constexpr const char* kWeb = "web";
constexpr const char* kBalancer = "loadBalancer";
constexpr const char* kEdge = "cdn";

bool has(const std::vector<topology::Pod>& pods, const char* tier) {
    return !topology::ofTier(pods, tier).empty();
}

// The balancer's own Services of the web pods: without an address, one for each zone that has any.
void addWebPods(const topology::App& app, const std::vector<topology::Pod>& pods,
                const std::string& path, std::vector<Place>& out) {
    auto ready = topology::readyByZone(topology::ofTier(pods, kWeb));
    auto zones = app.zones;
    std::erase_if(zones, [&](const std::string& zone) { return ready.count(zone) == 0; });
    if (app.zones.empty()) {
        zones.emplace_back();
    }
    for (const auto& zone : zones) {
        auto suffix = zone.empty() ? "" : "-" + zone;
        if (out.size() < kMaxPlaces) {
            out.push_back({kWeb + suffix, "http://" + app.name + "-web" + suffix + "." +
                                              app.namespace_ +
                                              ".svc:" + std::to_string(app.webPort) + path});
        }
    }
}

void addPodIn(const std::string& zone, const topology::App& app,
              const std::vector<topology::Pod>& pods, const std::string& path,
              std::vector<Place>& out) {
    const std::string name = std::string(kWeb) + "-" + zone;
    auto pod = std::find_if(pods.begin(), pods.end(), [&](const topology::Pod& each) {
        return each.tier == kWeb && each.zone == zone && each.serving() && !each.address.empty();
    });
    if (pod == pods.end() || std::any_of(out.begin(), out.end(),
                                         [&](const Place& place) { return place.name == name; })) {
        return;
    }
    out.push_back({name, urlOfPod(*pod, app.webPort, path)});
}

}  // namespace

std::string urlOfPod(const topology::Pod& pod, int64_t port, const std::string& path) {
    const bool ipv6 = pod.address.find(':') != std::string::npos;
    return "http://" + (ipv6 ? "[" + pod.address + "]" : pod.address) + ":" + std::to_string(port) +
           path;
}

std::vector<Place> placesOf(const topology::App& app, const std::vector<topology::Pod>& pods,
                            const std::string& path, const std::string& cutOff) {
    std::vector<Place> out;
    bool balanced = has(pods, kBalancer);
    if (has(pods, kEdge)) {
        out.push_back(
            {balanced ? kBalancer : kWeb, urlOf(app.name + "-origin", app.namespace_, path)});
    }
    if (balanced) {
        addWebPods(app, pods, path, out);
    }
    if (!cutOff.empty()) {
        addPodIn(cutOff, app, pods, path, out);
    }
    return out;
}

std::set<std::string> workersFor(const topology::App& app, const api::ChaosLoad& load,
                                 const std::string& path) {
    const auto host = load.host.value_or(app.healthHost);
    std::set<std::string> out;
    for (const auto& [name, route] : app.workerRoutes) {
        if ((route.host.empty() || route.host == host.substr(0, host.find(':'))) &&
            api::isUnderPath(path.substr(0, path.find('?')), route.path)) {
            out.insert(name);
        }
    }
    return out;
}

bool goesToWorker(const topology::App& app, const api::ChaosLoad& load) {
    return !workersFor(app, load, load.path).empty();
}

std::map<std::string, std::string> headersOf(const topology::App& app, const api::ChaosLoad& load) {
    auto out = load.headers;
    if (auto host = load.host.value_or(app.healthHost); !host.empty()) {
        out["Host"] = host;
    }
    return out;
}

void describeRequests(const topology::App& app, const api::ChaosLoad& load, PodRequest& pod) {
    pod.headers = headersOf(app, load);
    pod.http = load.request;
    pod.journeys = load.journeys;
    pod.fallbackStatus = app.fallbackStatus;
    pod.fallbackBody = app.fallbackBody;
}

int rateOf(int load) {
    return std::min(load, std::max(5, load / 10));
}

}  // namespace chaos::probes
