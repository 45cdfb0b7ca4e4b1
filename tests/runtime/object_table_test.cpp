#include "runtime/object_table.h"

#include <gtest/gtest.h>

#include <map>
#include <random>
#include <unordered_map>

#include "runtime/objects.h"

namespace {

using runtime::ObjectTable;

// A pod whose configuration names its application and its namespace a hundred times.
kube::ObjectPtr configuredPod(const std::string& namespace_, const std::string& app,
                              size_t number) {
    auto pod = test::pod(app + "-web-" + std::to_string(number), "7", "", app);
    std::string config;
    for (int line = 0; line < 100; ++line) {
        config +=
            "server \"" + app + "-web." + namespace_ + ".svc:" + std::to_string(line) + "\"\n";
    }
    pod["metadata"]["namespace"] = namespace_;
    pod["metadata"]["annotations"]["config"] = config;
    return kube::Object::fromJson(pod);
}

TEST(ObjectTable, ChildrenOfDifferentApplicationsTakeAFewBytesEach) {
    ObjectTable table(runtime::labelIndex("app"));
    table.put(*configuredPod("blue", "shop", 0));
    const size_t first = table.packedBytes();
    for (size_t i = 1; i <= 50; ++i) {
        table.put(*configuredPod(std::string(i, 'n') + "x", std::string(i, 'a'), i));
    }
    EXPECT_LE(table.packedBytes() - first, 50U * 10U);
}

TEST(ObjectTable, NamesThatAreAlsoJsonComeBackByteForByte) {
    ObjectTable table(runtime::labelIndex("app"));
    for (const char* namespace_ : {"", "app", "metadata", "n", "web", "1"}) {
        for (const char* app : {"", "app", "name", "web-web", "n", "\"", "\1", "a/b", "ü", "\\"}) {
            auto pod = configuredPod(namespace_, app, 1);
            table.put(*pod);
            auto again = table.get(pod->meta().key);
            ASSERT_NE(again, nullptr) << namespace_ << " " << app;
            EXPECT_EQ(again->text(), pod->text());
            EXPECT_EQ(again->meta().labels, pod->meta().labels);
        }
    }
}

TEST(ObjectTable, DeltasOfEveryLengthComeBack) {
    ObjectTable table;
    for (size_t length = 0; length < 800; ++length) {
        auto pod = test::podPtr("a", "1", "-" + std::string(length, 'x'));
        table.put(*pod);
        ASSERT_EQ(table.get({"ns", "a"})->text(), pod->text());
    }
}

TEST(ObjectTable, TwoKeysOfOneHashAreTwoObjects) {
    std::unordered_map<uint32_t, std::string> seen;
    std::string first;
    std::string second;
    for (size_t i = 0; first == second; ++i) {
        second = "pod-" + std::to_string(i);
        const auto hash = static_cast<uint32_t>(std::hash<std::string>()("ns/" + second));
        first = seen.try_emplace(hash, second).first->second;
    }
    ObjectTable table;
    table.put(*test::podPtr(first, "1"));
    EXPECT_EQ(table.get({"ns", second}), nullptr);
    table.put(*test::podPtr(second, "2"));
    ASSERT_EQ(table.size(), 2U);
    EXPECT_EQ(table.get({"ns", second})->meta().resourceVersion, "2");
    table.erase({"ns", second});
    EXPECT_NE(table.get({"ns", first}), nullptr);
}

TEST(ObjectTable, AgreesWithAMapAndKeepsNothingOfWhatWent) {
    std::mt19937 random(1);
    const std::vector<std::string> apps{"shop", "blog", "wiki"};
    ObjectTable table(runtime::labelIndex("app"));
    std::map<std::string, kube::ObjectPtr> model;
    for (int version = 1; version < 3000; ++version) {
        const auto name = "pod-" + std::to_string(random() % 300);
        auto pod = test::pod(name, std::to_string(version), "", apps[random() % apps.size()]);
        pod["status"]["phase"] = std::string(random() % 100, 'x');
        if (random() % 3 == 0) {
            table.erase({"ns", name});
            model.erase(name);
        } else {
            table.put(*(model[name] = kube::Object::fromJson(pod)));
        }
    }
    std::map<std::string, std::string> expected;
    std::map<std::string, std::string> found;
    for (const auto& app : apps) {
        for (const auto& pod : table.byIndex("ns/" + app)) {
            found[app] += pod->text();
        }
    }
    for (const auto& [name, pod] : model) {
        expected[pod->meta().labels.at("app")] += pod->text();
        table.erase({"ns", name});
    }
    EXPECT_EQ(found, expected);
    EXPECT_EQ(table.size(), 0U);
    EXPECT_EQ(table.packedBytes(), 0U);
}

}  // namespace
