#include "e2e/support/browser.h"

#include <filesystem>

#include "e2e/support/process.h"

namespace e2e {
namespace {

testing::AssertionResult playInBrowser(const char* script, const std::string& netns,
                                       const std::string& address) {
    const std::string path = std::filesystem::path(E2E_SHOP_PAGE).replace_filename(script);
    // Debian's Selenium belongs to Debian's Python, which need not be the first on the PATH.
    auto result = run({"nsenter", "--net=" + netns.substr(0, netns.find('\n')), "/usr/bin/python3",
                       "-B", path, "http://" + address + "/"},
                      "", std::chrono::minutes(4));
    return testing::AssertionResult(result.ok()) << result.out << result.err;
}

}  // namespace

testing::AssertionResult buysInBrowser(const std::string& netns, const std::string& address) {
    return playInBrowser("shop_page.py", netns, address);
}

testing::AssertionResult uploadsInBrowser(const std::string& netns, const std::string& address) {
    return playInBrowser("shop_picture.py", netns, address);
}

}  // namespace e2e
