// What applications ask of PostgreSQL: TLS, extensions, further logins, a locale, memory settings.
#include <gmock/gmock.h>

#include "e2e/servers/writer.h"

namespace {

using namespace e2e;
using testing::HasSubstr;

class DatabaseObjects : public DatabaseTest {
  protected:
    // The database's image stands in for an application that has psql.
    static std::string app(const std::string& more) {
        return withDatabase(
                   "replicas: 0, resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: "
                   "2Gi}}, " +
                   more) +
               "  runAsUser: 999\n"
               "  workers: [{name: client, image: \"postgres:17\", command: [sleep, infinity], "
               "replicas: 1}]\n";
    }

    std::string psql(const std::string& url, const std::string& sql) const {
        const auto done =
            kubectl({"exec", base::textAt(readyPods("shop", "workers").at(0), "/metadata/name"),
                     "--", "sh", "-c", "psql \"" + url + "\" -Atqc \"$0\"", sql});
        return done.out + done.err;
    }

    testing::AssertionResult reasonBecomes(const std::string& reason) const {
        return eventually(120s, "Ready has the reason " + reason, [&] {
            return base::textAt(condition("shop", "Ready"), "/reason") == reason;
        });
    }
};

TEST_F(DatabaseObjects, AreInForceWhenItIsReady) {
    const std::string declared =
        "locale: de-DE, tls: {required: true}, roles: [{name: reports}], "
        "databases: [{name: billing_2, extensions: [citext]}], ";
    apply(app(declared + "extensions: [earthdistance, absent]"));
    ASSERT_TRUE(reasonBecomes("ExtensionMissing"));
    apply(app(declared + "extensions: [earthdistance, pg_stat_statements]"));
    ASSERT_TRUE(becomesReady("shop", 120s));

    EXPECT_EQ(psql("$DATABASE_URL?sslmode=verify-full&sslrootcert=/bindings/database/ca.crt",
                   "create table words as select unnest(array['Zebra', 'Äpfel', 'apple']) word; "
                   "select earth() > 0, count(*) > 0, current_setting('shared_buffers'), "
                   "current_setting('wal_level') "
                   "from pg_stat_statements"),
              "t|t|512MB|logical\n");
    EXPECT_THAT(psql("$DATABASE_URL?sslmode=disable", "select 1"), HasSubstr("no encryption"));
    EXPECT_EQ(
        psql("$DATABASE_REPORTS_URL", "select string_agg(word, ' ' order by word) from words"),
        "Äpfel apple Zebra\n");
    EXPECT_THAT(psql("$DATABASE_REPORTS_URL", "delete from words"), HasSubstr("permission denied"));
    EXPECT_EQ(psql("$DATABASE_BILLING_2_URL",
                   "create table bills (name citext); select current_database()"),
              "billing_2\n");
    EXPECT_EQ(field("scalableapp", "shop", "/status/database/tls"), "Required");
}

TEST_F(DatabaseObjects, AnUnknownLocaleIsNamedAndVolumesGrowWithTheirData) {
    apply("apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: " + ns() +
          "}\nprovisioner: disk.scalableapp.dev\nparameters: {scope: node}\n"
          "volumeBindingMode: WaitForFirstConsumer\nallowVolumeExpansion: true\n");
    auto manifest = [&](const std::string& locale) {
        return shop("  database: {replicas: 0, locale: " + locale +
                    ", resources: {requests: {cpu: 50m, memory: 64Mi}}, "
                    "storage: {sizeGiB: 1, maxSizeGiB: 2, growAtPercent: 50, storageClassName: " +
                    ns() + "}}\n");
    };
    apply(manifest("xx_XX.utf8"));
    EXPECT_TRUE(reasonBecomes("InitdbFailed"));
    apply(manifest("C"));
    EXPECT_TRUE(becomesReady("shop", 120s));
    kubectl(
        {"exec", "shop-pg-0", "-c", "postgres", "--", "fallocate", "-l", "550M", "/data/filler"});
    EXPECT_TRUE(eventually(60s, "a larger volume is requested", [&] {
        return field("persistentvolumeclaim", "data-shop-pg-0",
                     "/spec/resources/requests/storage") == "2Gi";
    }));
    cluster({"delete", "storageclass", ns()});
}

}  // namespace
