// What keeps an edit from deleting data or opening a database. No server has to run for that.
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

#include "e2e/support/cluster.h"

namespace {

using namespace e2e;
using testing::HasSubstr;

class DataGuards : public ClusterTest {
  protected:
    static std::string withPendingDatabase(const std::string& more = "") {
        return appYaml("shop", "replicas: 0") +
               "  database: {replicas: 0, overrides: {nodeSelector: {disk: none}}" + more + "}\n";
    }

    std::string diffOf(const std::string& manifest) const {
        const auto file = std::filesystem::temp_directory_path() / ns();
        std::ofstream(file) << manifest;
        const auto diff = plugin({"plan", "--diff", "-f", file});
        std::filesystem::remove(file);
        return diff.out + diff.err;
    }
};

TEST_F(DataGuards, AnEditToRetainThatRemovesTheDatabaseKeepsItsPvc) {
    apply(withPendingDatabase() + "  deletionPolicy: Delete\n");
    ASSERT_TRUE(eventually(60s, "the StatefulSet owns the PVC", [&] {
        return field("pvc", "data-shop-pg-0", "/metadata/ownerReferences/0/kind") == "StatefulSet";
    }));
    const auto without = appYaml("shop", "replicas: 0");
    EXPECT_THAT(diffOf(without + "  deletionPolicy: Delete\n"),
                HasSubstr("StatefulSet shop-pg: deletes PVC data-shop-pg-0"));
    EXPECT_THAT(diffOf(without), testing::Not(HasSubstr("deletes PVC")));
    apply(without);
    ASSERT_TRUE(
        eventually(60s, "the StatefulSet is gone", [&] { return gone("statefulset", "shop-pg"); }));
    EXPECT_TRUE(throughout(5s, "the PVC stays", [&] { return exists("pvc", "data-shop-pg-0"); }));
}

TEST_F(DataGuards, ARestoreThatRunsCannotBeRemoved) {
    apply(withPendingDatabase(", restore: {from: {application: earlier}}"));
    ASSERT_TRUE(isSeen());
    // No pod runs, so the test writes that step, and the operator may take it back at any time.
    EXPECT_TRUE(eventually(60s, "the edit is refused", [&] {
        kubectl({"patch", "scalableapp", "shop", "--subresource=status", "--type=merge", "-p",
                 R"({"status":{"operations":[{"kind":"Restore","set":"shop-pg/restore",
                     "step":"Restoring"}]}})"});
        const auto edit = kubectl({"apply", "--dry-run=server", "-f", "-"}, withPendingDatabase());
        return edit.err.find("may not be removed during the restore") != std::string::npos;
    }));
}

TEST_F(DataGuards, ANameOfThePoolerAndADatabaseWithoutTlsBetweenRegionsAreRefused) {
    EXPECT_THAT(tryApply(withPendingDatabase(", databases: [{name: app_ro}]")).err,
                HasSubstr("reserved for the pooler"));
    EXPECT_THAT(tryApply(withPendingDatabase() + R"(  loadBalancer: {algorithm: RoundRobin}
  geo:
    region: a
    primary: {region: a}
    service: {type: NodePort}
    regions: [{name: a, database: "a:5432", web: "https://a.example"},
              {name: b, database: "b:5432", web: "https://b.example"}]
)")
                    .err,
                HasSubstr("set `database.tls.required`"));
}

}  // namespace
