// The status of the tiers in front of the web tier. traffic.cpp describes each field.
#pragma once

#include "api/status/fields.h"

namespace api {

SA_WORDS(BalancerEntry, Web, LoadBalancer);

struct ErrorRateStatus {
    int64_t percent = 0;
    base::WallTime since = {};
    base::WallTime seenAt = {};
    bool hanging = false;
    void declare(StatusFields& f);
};

struct LoadBalancerStatus {
    int64_t replicas = 0;
    int64_t ready = 0;
    std::string summary = {};
    std::optional<BalancerEntry> entry = {};
    Part<ErrorRateStatus> errors = {};
    void declare(StatusFields& f);
};

struct MaintenanceStatus {
    bool inForce = false;
    void declare(StatusFields& f);
};

SA_WORDS(EntryPointType, LoadBalancer, Ingress, Gateway);

struct ExposureStatus {
    std::optional<EntryPointType> type = {};
    std::string address = {};
    void declare(StatusFields& f);
};

SA_WORDS(CdnEntry, Edge, Past);

struct CdnStatus {
    int64_t replicas = 0;
    int64_t ready = 0;
    std::string summary = {};
    std::string epoch = {};
    std::string edgesOnEpoch = {};
    std::optional<CdnEntry> entry = {};
    void declare(StatusFields& f);
};

}  // namespace api
