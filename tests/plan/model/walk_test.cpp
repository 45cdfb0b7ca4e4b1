// Random sequences of edits keep every promise. README.md says how to repeat and to widen a search.
#include "plan/model/walk.h"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdlib>
#include <iostream>

namespace model_test {
namespace {

const Edits& editsOfSchema() {
    static const Edits kEdits(test::specSchema(CRDS));
    return kEdits;
}

int64_t numberInEnvironment(const char* name, int64_t otherwise) {
    const char* text = std::getenv(name);
    return text == nullptr ? otherwise : std::stoll(text);
}

class Walks : public testing::Test {
  protected:
    void walkSeed(uint32_t seed) {
        const auto steps = drawWalk(editsOfSchema(), seed);
        auto result = walk(steps);
        edits_ += result.edits;
        manifests_ += result.manifests.size();
        comparisons_ += result.comparisons;
        for (size_t i = 1; i < result.manifests.size(); ++i) {
            const auto& from = result.manifests[i - 1];
            const auto& to = result.manifests[i];
            changed_.merge(editsOfSchema().changedFields(from, to));
            withNewValue_.merge(editsOfSchema().fieldsWithNewValue(from, to));
            if (from.at("web").at("image") != to.at("web").at("image")) {
                ++images_;
                imagesUnderCanary_ += to.at("web").contains("canary") ? 1 : 0;
            }
        }
        if (!result.violation) {
            return;
        }
        if (numberInEnvironment("WALK_SHORTEN", 1) != 0) {
            result = walk(shortestWalk(steps, result.violation->rule));
        }
        ADD_FAILURE() << "WALK_SEED=" << seed << ": " << result.violation->what() << "\n"
                      << result.story;
    }

    // Refused manifests and impossible edits are skipped, which must not leave the walks empty. The
    // first comparison of a walk is only that of its installation.
    void expectThoroughWalks(int64_t walks) const {
        EXPECT_GT(comparisons_, walks);
        EXPECT_GT(changed_.size(), editsOfSchema().fields().size() / 2);
        EXPECT_GT(withNewValue_.size(), editsOfSchema().fields().size() / 4);
        EXPECT_GT(imagesUnderCanary_, walks);
    }

    void TearDown() override {
        std::string unchanged;
        size_t count = 0;
        for (const auto& field : editsOfSchema().fields()) {
            if (!changed_.contains(field.path)) {
                unchanged += " " + field.path;
                ++count;
            }
        }
        std::cout << edits_ << " edits in " << manifests_ << " manifests, " << comparisons_
                  << " comparisons with a fresh application; " << images_ << " new images, "
                  << imagesUnderCanary_ << " of them under a canary; " << withNewValue_.size()
                  << " fields got another value; " << count << " of "
                  << editsOfSchema().fields().size() << " fields were never changed:" << unchanged
                  << "\n";
    }

  private:
    int64_t edits_ = 0;
    size_t manifests_ = 0;
    int64_t comparisons_ = 0;
    int64_t images_ = 0;
    int64_t imagesUnderCanary_ = 0;
    std::set<std::string> changed_;
    std::set<std::string> withNewValue_;
};

TEST_F(Walks, OfFixedSeedsKeepEveryPromise) {
    for (uint32_t seed = 1; seed <= kSeedsForAllFields; ++seed) {
        walkSeed(seed);
    }
    expectThoroughWalks(kSeedsForAllFields);
}

TEST_F(Walks, OfNewSeedsKeepEveryPromise) {
    const auto end = std::chrono::steady_clock::now() +
                     std::chrono::seconds(numberInEnvironment("WALK_SECONDS", 600));
    auto seed = static_cast<uint32_t>(numberInEnvironment("WALK_SEED", std::random_device()()));
    std::cout << "from seed " << seed;
    do {
        walkSeed(seed++);
    } while (std::chrono::steady_clock::now() < end);
    std::cout << " to " << seed - 1 << "\n";
}

}  // namespace
}  // namespace model_test
