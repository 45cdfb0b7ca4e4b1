#include "plan/common/filled.h"
#include "plan/loadbalancer/haproxy/config.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {

std::string haproxyStart() {
    return filled(kLoadbalancerHaproxyStartSh,
                  {{"none", kNoNameserver}, {"config", kBalancerConfigFile}});
}

}  // namespace plan
