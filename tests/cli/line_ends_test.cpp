// Manifests and kubeconfigs mean the same with every line end that YAML allows.
#include "base/line_ends.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "cli/common/manifest.h"
#include "cli/common/yaml.h"
#include "kube/kubeconfig.h"

namespace {

std::string withLineEnds(const std::string& text, const std::string& end) {
    std::string out;
    for (const char c : text) {
        out += c == '\n' ? end : std::string(1, c);
    }
    return out;
}

std::string inCodeUnits(const std::u32string& text, size_t width, bool bigEndian) {
    std::string out;
    for (const char32_t unit : text) {
        for (size_t i = 0; i < width; ++i) {
            out += static_cast<char>(unit >> (8 * (bigEndian ? width - 1 - i : i)));
        }
    }
    return out;
}

TEST(LineEnds, DocumentsKeepTheirValuesAndLineNumbers) {
    for (const char* end : {"\n", "\r\n", "\r"}) {
        const auto documents =
            cli::parseYaml(withLineEnds("# note\na: |\n  x\n\n  y\nb: \"\\r\"\n---\nc: 1\n", end));
        ASSERT_TRUE(documents) << documents.error().message;
        ASSERT_EQ(documents->size(), 2U);
        EXPECT_EQ(base::dumpJson(documents->front().value), R"({"a":"x\n\ny\n","b":"\r"})");
        EXPECT_EQ(documents->back().lineOf("c"), 8);
    }
}

TEST(LineEnds, AManifestWithBareCarriageReturnsIsRead) {
    const std::string text =
        "apiVersion: scalableapp.dev/v1alpha1\rkind: ScalableApp\rmetadata:\r  name: shop\r"
        "spec:\r  web:\r    image: shop:1\r";
    cli::Manifests manifests;
    cli::addManifests(manifests, "good.yaml", text, "ns");
    cli::addManifests(manifests, "bad.yaml", text + "    port: 70000\r", "ns");
    EXPECT_EQ(manifests.apps.size(), 1U);
    EXPECT_THAT(manifests.errors, testing::ElementsAre(testing::StartsWith("bad.yaml:8: ")));
}

TEST(LineEnds, AKubeconfigWithBareCarriageReturnsIsRead) {
    const auto file = testing::TempDir() + "bare-cr-kubeconfig-" + std::to_string(getpid());
    std::ofstream(file)
        << "# note\rcurrent-context: a\rcontexts:\r- name: a\r  context: {cluster: a}\r"
           "clusters:\r- name: a\r  cluster:\r    server: http://127.0.0.1:1\r";
    const auto config = kube::loadKubeconfigFile(file, "");
    std::filesystem::remove(file);
    ASSERT_TRUE(config) << config.error().message;
    EXPECT_EQ(config->server, "http://127.0.0.1:1");
}

TEST(LineEnds, OnlyWholeCharactersOfUtf16AndUtf32Change) {
    // The bytes of a CR also occur within and between these characters.
    const std::u32string lookalikes = U"\u010d\u0100\u0d05\u0100";
    for (const auto& start : {U"\ufeff" + lookalikes, U"a" + lookalikes}) {
        for (const size_t width : {2U, 4U}) {
            for (const bool bigEndian : {false, true}) {
                EXPECT_EQ(base::withoutBareCarriageReturns(
                              inCodeUnits(start + U"\rb\r\nc\r", width, bigEndian)),
                          inCodeUnits(start + U"\nb\r\nc\n", width, bigEndian));
            }
        }
    }
}

}  // namespace
