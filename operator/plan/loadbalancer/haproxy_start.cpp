#include "plan/common/filled.h"
#include "plan/loadbalancer/embedded.h"
#include "plan/loadbalancer/haproxy.h"

namespace plan {

std::string haproxyStart() {
    return filled(kLoadbalancerStartSh, {{"none", kNoNameserver}, {"config", kBalancerConfigFile}});
}

}  // namespace plan
