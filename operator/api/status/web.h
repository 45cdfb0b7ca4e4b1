// The status of the web tier and the workers. web.cpp describes each field.
#pragma once

#include "api/status/release.h"

namespace api {

struct Surge {
    base::WallTime at = {};
    int64_t podRequestsPerMinute = 0;
    void declare(StatusFields& f);
};

struct ScalingHold {
    std::string tier = {};
    std::string reason = {};
    std::string message = {};
    std::optional<base::WallTime> clearedAt = {};
    void declare(StatusFields& f);
};

struct PodConnections {
    std::string release = {};
    int64_t web = 0;
    int64_t workers = 0;
    bool underLoad = false;
    void declare(StatusFields& f);
};

struct ScalingStatus {
    std::optional<int64_t> requestMinReplicas = {};
    std::optional<int64_t> scheduleMinReplicas = {};
    std::optional<base::WallTime> raisedAt = {};
    std::optional<int64_t> raisedFrom = {};
    Part<Surge> surge = {};
    Part<ScalingHold> held = {};
    Part<PodConnections> connections = {};
    void declare(StatusFields& f);
};

struct ZoneStatus {
    std::string name = {};
    int64_t weight = 0;
    int64_t replicas = 0;
    int64_t ready = 0;
    void declare(StatusFields& f);
};

struct WebStatus {
    int64_t replicas = 0;
    int64_t ready = 0;
    std::string selector = {};
    std::string summary = {};
    std::string image = {};
    std::string previousImage = {};
    std::string targetImage = {};
    Part<ScalingStatus> scaling = {};
    std::vector<ReleaseEntry> releases = {};
    std::vector<ZoneStatus> zones = {};
    std::string zoneSummary = {};
    void declare(StatusFields& f);
};

struct WorkerBacklog {
    std::string name = {};
    int64_t jobs = 0;
    void declare(StatusFields& f);
};

struct UnattendedQueue {
    std::string name = {};
    std::optional<base::WallTime> since = {};
    int64_t messages = 0;
    void declare(StatusFields& f);
};

struct WorkersStatus {
    std::vector<WorkerBacklog> backlogs = {};
    std::vector<UnattendedQueue> unattended = {};
    int64_t replicas = 0;
    int64_t ready = 0;
    std::string summary = {};
    void declare(StatusFields& f);
};

}  // namespace api
