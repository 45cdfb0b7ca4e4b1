// The API server itself refuses what breaks a rule, with our message; what the offline check
// accepts it accepts too. One table of cases (tests/api/cases) serves both sides.
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>

#include "e2e/support/cluster.h"

namespace {

using namespace e2e;
namespace fs = std::filesystem;

std::string slurp(const fs::path& path) {
    std::ifstream in(path);
    std::stringstream text;
    text << in.rdbuf();
    return text.str();
}

class Validation : public ClusterTest {
  protected:
    // Of every file in that folder of cases, by one kubectl: what is refused is told with the file.
    RunResult dryRun(const std::string& folder) const {
        return kubectl(
            {"create", "--dry-run=server", "-f", (fs::path(E2E_CASES) / folder).string()});
    }
};

TEST_F(Validation, GoodResourcesAreTaken) {
    auto result = dryRun("valid");
    EXPECT_TRUE(result.ok()) << result.err;
    EXPECT_NE(result.out.find("created"), std::string::npos) << "nothing was tried";
}

TEST_F(Validation, BadResourcesAreRefusedWithOurMessage) {
    std::map<std::string, std::string> refusals;  // by file
    std::istringstream lines(dryRun("invalid").err);
    for (std::string line; std::getline(lines, line);) {
        // Older API servers print a duplicate key with its Go type.
        const std::string goType = "map[string]interface {}";
        if (auto at = line.find(goType); at != std::string::npos) {
            line.erase(at, goType.size());
        }
        auto end = line.find(".yaml\"");
        auto begin = line.rfind('/', end);
        if (end != std::string::npos && begin != std::string::npos) {
            refusals[line.substr(begin + 1, end - begin - 1)] = line;
        }
    }
    ASSERT_FALSE(refusals.empty());
    for (const auto& entry : fs::directory_iterator(fs::path(E2E_CASES) / "invalid")) {
        std::string text = slurp(entry.path());
        ASSERT_TRUE(text.starts_with("# ")) << entry << ": the first line is the expected message";
        std::string expected = text.substr(2, text.find('\n') - 2);
        const auto& refusal = refusals[entry.path().stem()];
        EXPECT_NE(refusal.find(expected), std::string::npos)
            << entry << ": expected «" << expected << "», got: " << refusal;
    }
}

TEST_F(Validation, EveryExampleIsTaken) {
    for (const char* folder : {E2E_EXAMPLES "/stages", E2E_EXAMPLES "/chaos"}) {
        auto result = kubectl({"create", "--dry-run=server", "-f", folder});
        EXPECT_TRUE(result.ok()) << result.err;
    }
}

TEST_F(Validation, StorageDoesNotShrink) {
    auto sized = [](const std::string& database, const std::string& queue) {
        return appYaml("shop", "replicas: 1") + "  management: Observe\n" +
               "  database: {storage: {sizeGiB: " + database + "}}\n" +
               "  queue: {queues: [{name: orders}], storage: {sizeGiB: " + queue + "}}\n";
    };
    apply(sized("5", "5"));
    for (const auto& smaller : {sized("4", "5"), sized("5", "4")}) {
        EXPECT_NE(tryApply(smaller).err.find("set at least the size that it had"),
                  std::string::npos);
    }
}

}  // namespace
