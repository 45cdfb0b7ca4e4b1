#include "reconcile/pod_events.h"

#include <algorithm>
#include <utility>

#include "base/log.h"
#include "plan/root_cause.h"

namespace reconcile {
namespace {

using namespace std::chrono_literals;
using base::Json;
using base::textAt;

const kube::ResourceType kEvents{"", "v1", "events", "Event", true};

// Most pods are ready by then and never asked for.
constexpr auto kMoment = 5s;
constexpr auto kAgain = 15s;
constexpr int kMostQuestions = 8;

std::string timeOf(const Json& event) {
    for (const char* field : {"/series/lastObservedTime", "/lastTimestamp", "/eventTime"}) {
        auto time = textAt(event, field);
        if (!time.empty()) {
            return time;
        }
    }
    return "";
}

// What a pod needs before its containers: once one of them is at hand, it is there.
bool isOfPod(const std::string& reason) {
    return reason == "FailedMount" || reason == "FailedAttachVolume" ||
           reason == "FailedCreatePodSandBox" || reason == "NetworkNotReady";
}
bool isOfContainer(const std::string& reason) {
    return reason == "Pulling" || reason == "Pulled" || reason == "Created" || reason == "Started";
}

// The warnings that still stand, the newest first, and the pulls, which show that volumes are mounted.
Json standing(std::vector<Json> events) {
    std::stable_sort(events.begin(), events.end(), [](const Json& a, const Json& b) {
        auto key = [](const Json& event) {
            return std::pair(timeOf(event), textAt(event, "/type") == "Normal");
        };
        return key(a) > key(b);
    });
    auto out = Json::array();
    bool underway = false;
    for (const auto& event : events) {
        auto reason = textAt(event, "/reason");
        underway = underway || isOfContainer(reason);
        if (reason == "Pulling" ||
            (textAt(event, "/type") == "Warning" && !(underway && isOfPod(reason)))) {
            out.push_back({{"reason", reason}, {"message", textAt(event, "/message")}});
        }
    }
    return out;
}

}  // namespace

std::optional<Json> PodEvents::ask(const std::string& namespace_, const std::string& uid,
                                   const std::stop_token& stop) {
    auto found = client_.list(
        kEvents, {.namespace_ = namespace_, .fieldSelector = "involvedObject.uid=" + uid}, stop);
    if (!found) {
        if (!complained_.exchange(true)) {
            base::logWarning("events cannot be read: some causes are not reported",
                             {{"error", found.error().str()}});
        }
        return std::nullopt;
    }
    std::vector<Json> events;
    for (const auto& event : found->items) {
        events.push_back(event->json());
    }
    return standing(std::move(events));
}

std::optional<std::chrono::milliseconds> PodEvents::explain(const kube::ObjectKey& app,
                                                            std::vector<Json>& children,
                                                            base::WallTime now,
                                                            const std::stop_token& stop) {
    auto before = take(app);
    Pages pages;
    int questions = 0;
    bool young = false;
    for (auto& child : children) {
        base::WallTime made;
        if (!plan::needsEvents(child) ||
            !base::parseTime(textAt(child, "/metadata/creationTimestamp"), made)) {
            continue;
        }
        auto uid = textAt(child, "/metadata/uid");
        auto& page = pages[uid];
        auto known = before.find(uid);
        if (known != before.end()) {
            page = std::move(known->second);
        }
        young = young || now < made + kMoment;
        if (now >= made + kMoment && now >= page.askedAt + kAgain && questions < kMostQuestions) {
            ++questions;
            page.askedAt = now;
            if (auto events = ask(app.namespace_, uid, stop)) {
                page.events = std::move(*events);
            }
        }
        if (!page.events.empty()) {
            child["events"] = page.events;
        }
    }
    if (pages.empty()) {
        return std::nullopt;
    }
    const std::lock_guard lock(mutex_);
    books_[app] = std::move(pages);
    return young ? kMoment : kAgain;
}

PodEvents::Pages PodEvents::take(const kube::ObjectKey& app) {
    const std::lock_guard lock(mutex_);
    auto found = books_.extract(app);
    return found.empty() ? Pages() : std::move(found.mapped());
}

void PodEvents::forget(const kube::ObjectKey& app) {
    const std::lock_guard lock(mutex_);
    books_.erase(app);
}

}  // namespace reconcile
