#include <iterator>
#include <regex>
#include <sstream>

#include "e2e/support/cluster.h"

namespace e2e {

RunResult ClusterTest::followAdvice(const std::string& beginning) const {
    const std::regex command("kubectl (" + beginning + "( [-a-z0-9/=.]+)*)");
    std::string text;
    std::smatch found;
    const auto printed = eventually(120s, "the advice: kubectl " + beginning, [&] {
        text = plugin({"status", "shop"}).out + plugin({"release", "status", "shop"}).out;
        return std::regex_search(text, found, command);
    });
    if (!printed) {
        throw std::runtime_error(printed.message() + ("\n" + text));
    }
    std::istringstream line(found[1]);
    const std::vector<std::string> words(std::istream_iterator<std::string>{line}, {});
    // plugin() appends the namespace, and the option is refused if it is given twice.
    const bool ofPlugin = words.front() == "scalableapp";
    EXPECT_TRUE(!ofPlugin || found.str(1).ends_with(" -n " + ns())) << found[0];
    auto done = ofPlugin ? plugin({words.begin() + 1, words.end() - 2}) : cluster(words);
    EXPECT_TRUE(done.ok()) << found[0] << ": " << done.err;
    return done;
}

}  // namespace e2e
