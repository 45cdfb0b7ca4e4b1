#include "e2e/support/browser.h"

#include "e2e/support/process.h"

namespace e2e {

testing::AssertionResult buysInBrowser(const std::string& netns, const std::string& address) {
    // Debian's Selenium belongs to Debian's Python, which need not be the first on the PATH.
    auto result = run({"nsenter", "--net=" + netns.substr(0, netns.find('\n')), "/usr/bin/python3",
                       "-B", E2E_SHOP_PAGE, "http://" + address + "/"},
                      "", std::chrono::minutes(4));
    return testing::AssertionResult(result.ok()) << result.out << result.err;
}

}  // namespace e2e
