#include "plan/loadbalancer/haproxy/slow.h"

#include "plan/common/filled.h"
#include "plan/loadbalancer/haproxy/admission.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {

std::string slowResponseGlobals(const HaproxyModel& model) {
    return "    set-var proc.timed int(0)\n"
           "    set-var proc.slow int(0)\n"
           "    setenv SLOW_MILLISECONDS " +
           std::to_string(model.slowMilliseconds) + "\n";
}

std::string slowResponseRules(const HaproxyModel& model) {
    // The result of the admission rules is reused, because searching the headers for a stream again
    // would cost each request 2 % more CPU time.
    const auto noStream = admittedAsNoStream(model);
    return filled(withoutComments(kLoadbalancerHaproxySlowCfg),
                  {{"milliseconds", std::to_string(model.slowMilliseconds)},
                   {"shortcut", noStream ? *noStream + " !untimed || " : ""}});
}

}  // namespace plan
