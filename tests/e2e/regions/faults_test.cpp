// Regions that are cut off, lose power and return, each with an operator of its own in its zone.
#include <gmock/gmock.h>

#include <algorithm>
#include <iostream>
#include <iterator>
#include <set>
#include <sstream>
#include <thread>

#include "base/clock.h"
#include "e2e/regions/two_regions.h"

namespace {

using namespace e2e;
using testing::HasSubstr;

// Writes ten rows a second at its own region's address, and prints those that were acknowledged.
constexpr const char* kWriter = R"yaml(apiVersion: v1
kind: Pod
metadata: {name: writer, labels: {scalableapp.dev/app: shop}}
spec:
  nodeSelector: {topology.kubernetes.io/zone: ZONE}
  tolerations: [{operator: Exists}]
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: writer
    image: postgres:17
    imagePullPolicy: IfNotPresent
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    env:
    - {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: shop-database, key: password}}}
    - {name: PGCONNECT_TIMEOUT, value: "2"}
    command:
    - bash
    - -c
    - |
      while :; do
        while echo "insert into ledger (region) values ('REGION') returning id;"; do sleep 0.1; done |
          timeout 20 psql -h ADDRESS -U app -Atq -v ON_ERROR_STOP=1 2>/dev/null
        sleep 0.2
      done
)yaml";

constexpr const char* kPlain =
    R"({"database":{"backup":null,"pooler":null,"durability":"Synchronous"},"migration":null})";

class RegionFaults : public TwoRegions {
  protected:
    void SetUp() override {
        TwoRegions::SetUp();
        if (IsSkipped() || HasFatalFailure()) {
            return;
        }
        const auto values =
            base::parseJson(
                helm({"-n", kSystemNamespace, "get", "values", "scalableapp", "-o", "json"}).out)
                .value();
        scaleSharedOperator("0");
        for (const auto* site : {&east_, &west_}) {
            auto own = values;
            own.merge_patch({{"crds", {{"install", false}}},
                             {"rbac", {{"aggregate", false}}},
                             {"admission", {{"enabled", false}}},
                             {"chaos", {{"enabled", false}}},
                             {"replicas", 1},
                             {"watchNamespaces", base::Json::array({site->namespace_})},
                             {"nodeSelector", {{"topology.kubernetes.io/zone", site->zone}}}});
            const auto installed = helm({"-n", site->namespace_, "install", site->region, E2E_CHART,
                                         "--set-json", base::dumpJson(own), "--wait"});
            ASSERT_TRUE(installed.ok()) << installed.err;
        }
    }

    void TearDown() override {
        if (IsSkipped()) {
            return;
        }
        power({"partition", "heal"});
        for (const auto* site : {&east_, &west_}) {
            power({"zone", "on", site->zone});
            helm({"-n", site->namespace_, "uninstall", site->region});
        }
        TwoRegions::TearDown();
        scaleSharedOperator("2");
    }

    static void scaleSharedOperator(const std::string& replicas) {
        EXPECT_TRUE(cluster({"-n", kSystemNamespace, "scale", "deployment", "-l",
                             "app.kubernetes.io/component=operator", "--replicas", replicas})
                        .ok());
    }

    void startWriters() const {
        ASSERT_EQ(sql(east_,
                      "create table ledger (id uuid primary key default gen_random_uuid(), "
                      "region text, at timestamptz default clock_timestamp())"),
                  "");
        for (const auto* site : {&east_, &west_}) {
            std::string pod = kWriter;
            const auto address =
                in(*site, {"get", "service", "shop-pg-rw", "-o", "jsonpath={.spec.clusterIP}"}).out;
            for (const auto& [mark, value] :
                 {std::pair<std::string, std::string>{"ZONE", site->zone},
                  {"REGION", site->region},
                  {"ADDRESS", address}}) {
                pod.replace(pod.find(mark), mark.size(), value);
            }
            ASSERT_TRUE(in(*site, {"apply", "-f", "-"}, pod).ok());
        }
        ASSERT_TRUE(writes(east_));
    }

    static testing::AssertionResult writes(const Site& site) {
        const auto recent = "select count(*) > 10 from ledger where region = '" + site.region +
                            "' and at > '" + now() + "'";
        return eventually(90s, site.region + " takes writes",
                          [&] { return sql(site, recent) == "t"; });
    }

    static std::string now() { return base::formatMicroTime(base::systemClock().wall()); }

    static std::set<std::string> linesOf(const std::string& text) {
        std::istringstream lines(text);
        return {std::istream_iterator<std::string>(lines), {}};
    }

    static size_t countMissing(const std::set<std::string>& ids, const Site& site) {
        const auto stored = linesOf(sql(site, "select id from ledger"));
        return static_cast<size_t>(std::ranges::count_if(
            ids, [&](const std::string& id) { return !stored.contains(id); }));
    }

    void expectNothingLost(const Site& primary) const {
        const auto acknowledged =
            linesOf(in(east_, {"logs", "writer"}).out + in(west_, {"logs", "writer"}).out);
        EXPECT_GT(acknowledged.size(), 10U);
        EXPECT_EQ(countMissing(acknowledged, primary), 0U);
        std::cout << "SCENE " << acknowledged.size() << " acknowledged writes checked\n";
    }

    // Returns when the order was given.
    static std::string force(const Site& site) {
        EXPECT_TRUE(reports(site, "CannotFollow", "PeerUnreachable"));
        EXPECT_THAT(verb(site, {"failover"}).err, HasSubstr("add --accept-loss"));
        auto ordered = now();
        const auto forced = verb(site, {"failover", "--accept-loss", "-o", "json"});
        EXPECT_TRUE(forced.ok() && base::parseJson(forced.out).ok()) << forced.err;
        EXPECT_THAT(forced.err, HasSubstr("last caught up at"));
        EXPECT_TRUE(writes(site));
        std::cout << "SCENE " << site.region << " writes "
                  << sql(site, "select min(at) - '" + ordered + "' from ledger where at > '" +
                                   ordered + "'")
                  << " after the order\n";
        return ordered;
    }

    // `since`: from when on it must have taken no write.
    static void expectFencedThenRejoin(const Site& old, const Site& primary,
                                       const std::string& since) {
        ASSERT_TRUE(reports(old, "Fenced", "Fenced"));
        EXPECT_TRUE(throughout(5s, "it takes no write", [&] {
            const auto count = sql(old, "select count(*) from ledger where at > '" + since + "'");
            return count == "0" || count.find_first_not_of("0123456789") != std::string::npos;
        }));
        std::string own;
        ASSERT_TRUE(eventually(60s, "its rows can be read", [&] {
            own = sql(old, "select id from ledger");
            return own.find(' ') == std::string::npos;
        }));
        const size_t lost = countMissing(linesOf(own), primary);
        EXPECT_GT(lost, 0U);
        const auto began = std::chrono::steady_clock::now();
        const auto rejoined = verb(old, {"rejoin", "--accept-loss", "-o", "json"});
        ASSERT_TRUE(rejoined.ok() && base::parseJson(rejoined.out).ok()) << rejoined.err;
        std::cout << "SCENE " << old.region << " kept " << lost
                  << " rows of its own, and rejoined in "
                  << (std::chrono::steady_clock::now() - began) / 1s << " s\n";
        ASSERT_TRUE(isReady(old));
        expectEveryMemberFollows(old, primary);
    }

    static void expectEveryMemberFollows(const Site& site, const Site& primary) {
        const auto rows =
            "select md5(string_agg(id::text, '' order by id)) from ledger where at < '" + now() +
            "'";
        for (const char* member : {"shop-pg-0", "shop-pg-1"}) {
            EXPECT_TRUE(eventually(120s, site.region + "'s " + member + " has the same rows", [&] {
                return in(site,
                          {"exec", member, "-c", "postgres", "--", "psql", "app", "-Atc", rows})
                           .out == sql(primary, rows) + "\n";
            }));
        }
    }

    static void losePrimary(const Site& site) {
        const auto before = shown(site, "{.status.database.primary}");
        // Without the preStop hook's switchover.
        in(site, {"exec", before, "-c", "postgres", "--", "bash", "-c",
                  "kill -9 $(head -1 /data/pgdata/postmaster.pid)"});
        ASSERT_TRUE(eventually(90s, "another member leads", [&] {
            const auto primary = shown(site, "{.status.database.primary}");
            return !primary.empty() && primary != before;
        }));
    }
};

TEST_F(RegionFaults, TenHandoversAndAFailoverInsideARegionLoseNothing) {
    const auto* durable = R"({"database":{"durability":"Synchronous"}})";
    // A database that runs already gets its second region.
    auto alone = manifest(east_, durable);
    alone["spec"].erase("geo");
    apply(base::dumpJson(alone));
    ASSERT_TRUE(isReady(east_));
    ASSERT_NO_FATAL_FAILURE(setUpBoth(durable));
    ASSERT_NO_FATAL_FAILURE(startWriters());
    for (int round = 0; round < 5; ++round) {
        ASSERT_NO_FATAL_FAILURE(drill());
    }
    for (const auto* site : {&east_, &west_}) {
        ASSERT_TRUE(isReady(*site));
        ASSERT_NO_FATAL_FAILURE(losePrimary(*site));
        ASSERT_TRUE(writes(east_));
        expectEveryMemberFollows(west_, east_);
    }
    EXPECT_EQ(
        sql(east_,
            "select count(*) from pg_stat_activity where application_name = 'scalableapp_region'"),
        "1");

    // One commit, which reaches the standby region first.
    const auto* commit = R"({"spec":{"geo":{"primary":{"region":"west","term":20}}}})";
    ASSERT_TRUE(in(west_, {"patch", "scalableapp", "shop", "--type=merge", "-p", commit}).ok());
    ASSERT_TRUE(reports(west_, "Following", "AwaitingHandover"));
    const auto handedOver = now();
    ASSERT_TRUE(in(east_, {"patch", "scalableapp", "shop", "--type=merge", "-p", commit}).ok());
    ASSERT_TRUE(reports(west_, "Primary"));
    ASSERT_TRUE(writes(west_));
    expectNothingLost(west_);
    EXPECT_TRUE(eventually(180s, "the new primary region has a backup", [&] {
        return shown(west_, "{.status.backup.last.startedAt}") >= handedOver.substr(0, 19) &&
               said(west_, "BackupReady", "status") == "True";
    })) << shown(west_, "{.status.backup}");
    EXPECT_EQ(in(east_, {"get", "cronjobs", "-o", "name"}).out, "");
}

// It begins with a handover, so that the default tests set up only one pair of regions.
TEST_F(RegionFaults, ARegionThatWasCutOffIsFencedAndRejoins) {
    ASSERT_NO_FATAL_FAILURE(setUpBoth(kPlain));
    ASSERT_NO_FATAL_FAILURE(startWriters());
    const auto moved = verb(east_, {"switchover", "--to", "west"}, &west_);
    ASSERT_TRUE(moved.ok()) << moved.err;
    ASSERT_TRUE(writes(west_));
    expectNothingLost(west_);
    ASSERT_TRUE(reports(east_, "Following"));

    ASSERT_TRUE(power({"partition", "z1", "z2"}).ok());
    force(east_);
    ASSERT_TRUE(power({"partition", "heal"}).ok());
    ASSERT_TRUE(reports(west_, "Fenced", "Fenced"));
    expectFencedThenRejoin(west_, east_, now());
}

TEST_F(RegionFaults, ThreeForcedFailoversFenceTheOldRegion) {
    ASSERT_NO_FATAL_FAILURE(setUpBoth(kPlain));
    ASSERT_NO_FATAL_FAILURE(startWriters());

    // East loses power, and returns with its old manifest while the link is still cut.
    ASSERT_TRUE(power({"partition", "z1", "z2"}).ok());
    std::this_thread::sleep_for(1s);
    ASSERT_TRUE(power({"zone", "off", "z1"}).ok());
    auto ordered = force(west_);
    ASSERT_TRUE(power({"zone", "on", "z1"}).ok());
    ASSERT_TRUE(power({"partition", "z1", "z2"}).ok());
    ASSERT_TRUE(reports(east_, "Fenced", "PromotionRefused"));
    ASSERT_TRUE(power({"partition", "heal"}).ok());
    ASSERT_NO_FATAL_FAILURE(expectFencedThenRejoin(east_, west_, ordered));

    // Only the link is cut, and both regions promote a member, to the same timeline.
    ASSERT_TRUE(power({"partition", "z1", "z2"}).ok());
    ASSERT_NO_FATAL_FAILURE(losePrimary(west_));
    ASSERT_TRUE(writes(west_));
    force(east_);
    const auto healed = now();
    ASSERT_TRUE(power({"partition", "heal"}).ok());
    ASSERT_TRUE(reports(west_, "Fenced", "Fenced"));
    const auto fenced = now();
    std::cout << "SCENE two primaries until "
              << sql(west_, "select max(at) - '" + healed + "' from ledger")
              << " after the link is back\n";
    ASSERT_NO_FATAL_FAILURE(expectFencedThenRejoin(west_, east_, fenced));

    // East loses power, and returns with the link up.
    ASSERT_TRUE(power({"partition", "z1", "z2"}).ok());
    std::this_thread::sleep_for(1s);
    ASSERT_TRUE(power({"zone", "off", "z1"}).ok());
    ASSERT_TRUE(power({"partition", "heal"}).ok());
    ordered = force(west_);
    ASSERT_TRUE(power({"zone", "on", "z1"}).ok());
    ASSERT_NO_FATAL_FAILURE(expectFencedThenRejoin(east_, west_, ordered));
}

TEST_F(RegionFaults, ARegionThatIsAwayForLongFillsNoDiskAndIsCopiedAgain) {
    ASSERT_NO_FATAL_FAILURE(setUpBoth(kPlain));
    ASSERT_NO_FATAL_FAILURE(startWriters());
    ASSERT_TRUE(power({"partition", "z1", "z2"}).ok());
    const auto asSuperuser = [&](const std::string& statement) {
        return pluginIn(east_, {"psql", "shop", "--", "-Atc", statement}).out;
    };
    int most = 0;
    for (int round = 0; round < 8; ++round) {
        asSuperuser(
            "select pg_logical_emit_message(true, 'fill', 'x'), pg_switch_wal() from "
            "generate_series(1, 8)");
        asSuperuser("checkpoint");
        most = std::max(
            most, std::stoi(asSuperuser("select sum(size)::bigint >> 20 from pg_ls_waldir()")));
    }
    std::cout << "SCENE 1,024 MiB of WAL while west is away: at most " << most
              << " MiB on the volume\n";
    EXPECT_LT(most, 600);
    ASSERT_TRUE(reports(east_, "Primary", "PeerUnreachable"));
    EXPECT_EQ(said(east_, "Ready", "status"), "True");
    EXPECT_THAT(verb(east_, {"switchover", "--to", "west"}, &west_).err,
                HasSubstr("does not follow"));
    ASSERT_TRUE(power({"partition", "heal"}).ok());
    ASSERT_TRUE(reports(west_, "Following"));
    expectEveryMemberFollows(west_, east_);
}

TEST_F(RegionFaults, DataOfAnotherOriginIsNeverOverwritten) {
    const auto* small =
        R"({"database":{"replicas":0,"backup":null,"pooler":null},"migration":null})";
    apply(base::dumpJson(manifest(east_, small)));
    ASSERT_TRUE(reports(east_, "Primary", "PeerUnreachable"));
    ASSERT_NO_FATAL_FAILURE(copySecrets());
    auto alone = manifest(west_, small);
    alone["spec"].erase("geo");
    ASSERT_TRUE(in(west_, {"apply", "-f", "-"}, base::dumpJson(alone)).ok());
    ASSERT_TRUE(isReady(west_));
    ASSERT_EQ(sql(west_, "create table own as select 7"), "");
    ASSERT_TRUE(in(west_, {"apply", "-f", "-"}, base::dumpJson(manifest(west_, small))).ok());
    ASSERT_TRUE(reports(west_, "CannotFollow", "ForeignData"));
    ASSERT_TRUE(reports(east_, "Primary", "ForeignData"));
    EXPECT_EQ(sql(west_, "table own"), "7");

    // The remedy.
    ASSERT_TRUE(in(west_, {"delete", "scalableapp", "shop", "--cascade=foreground"}).ok());
    ASSERT_TRUE(in(west_, {"delete", "pvc", "--all"}).ok());
    ASSERT_TRUE(in(west_, {"apply", "-f", "-"}, base::dumpJson(manifest(west_, small))).ok());
    ASSERT_TRUE(reports(west_, "Following"));

    // East goes on alone.
    ASSERT_TRUE(in(west_, {"delete", "scalableapp", "shop"}).ok());
    auto single = manifest(east_, small);
    single["spec"]["geo"]["regions"].erase(1);
    apply(base::dumpJson(single));
    EXPECT_TRUE(eventually(60s, "it keeps no WAL for west", [&] {
        return sql(east_, "select count(*) from pg_replication_slots") == "0";
    }));
    EXPECT_TRUE(reports(east_, "Primary"));
}

}  // namespace
