// The C++ side of tests/contract. UPDATE_GOLDEN=1 rewrites the settings of `current`.
#include "plan/database/contract.h"

#include <gmock/gmock.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "plan/backup/repository.h"
#include "plan/database/lost_status.h"
#include "plan/database/members.h"
#include "plan/database/observed.h"
#include "plan/database/settings.h"

namespace database_test {
namespace {

namespace contract = plan::contract;
using base::Json;
using base::textAt;
using KeyPaths = std::set<std::string>;

std::map<std::string, Json> fixturesIn(const std::string& folder) {
    std::map<std::string, Json> out;
    for (const auto& file : std::filesystem::directory_iterator(CONTRACT "/" + folder)) {
        std::ostringstream text;
        text << std::ifstream(file.path()).rdbuf();
        out[file.path().stem()] = base::parseJson(text.str()).value();
    }
    return out;
}

// The keys that a struct declares, and those of them that one document has.
struct KeyWalk {
    KeyPaths* declared;
    KeyPaths* present;
    std::string path;
    std::vector<const Json*> objects;

    template <class Value>
    void operator()(const char* name, const Value& /*unused*/) {
        KeyWalk below{declared, present, path + "/" + name, {}};
        declared->insert(below.path);
        for (const auto* object : objects) {
            if (object->contains(name)) {
                present->insert(below.path);
                below.objects.push_back(&object->at(name));
            }
        }
        below.enter<Value>();
    }

    template <class Value>
    void enter() {
        if constexpr (requires(Value value) { Value::keys(value, *this); }) {
            Value value;
            Value::keys(value, *this);
        } else if constexpr (requires(Value value) { value.has_value(); }) {
            enter<typename Value::value_type>();
        } else if constexpr (requires { typename Value::mapped_type; }) {
            items().template enter<typename Value::mapped_type>();
        } else if constexpr (requires(Value value) { value.emplace_back(); }) {
            items().template enter<typename Value::value_type>();
        }
    }

    KeyWalk items() const {
        KeyWalk out{declared, present, path, {}};
        for (const auto* container : objects) {
            for (const auto& item : *container) {
                out.objects.push_back(&item);
            }
        }
        return out;
    }
};

template <class Document>
KeyPaths keysWithoutExample(const std::map<std::string, Json>& fixtures,
                            const std::string& prefix) {
    KeyPaths declared;
    KeyPaths present;
    KeyWalk walk{&declared, &present, "", {}};
    for (const auto& [name, fixture] : fixtures) {
        if (name.starts_with(prefix)) {
            walk.objects.push_back(&fixture);
        }
    }
    walk.enter<Document>();
    std::erase_if(declared, [&](const std::string& key) { return present.contains(key); });
    return declared;
}

TEST(Contract, TheBundlePublishesEveryTagThatTheOperatorReads) {
    const auto fixtures = fixturesIn("current/tags");
    EXPECT_THAT(keysWithoutExample<contract::Tags>(fixtures, ""), testing::IsEmpty());
    EXPECT_EQ(contract::fromJson<contract::Tags>(fixtures.at("primary")).protocol,
              contract::kProtocol);
}

TEST(Contract, EveryTagIsReadWithItsValueAlsoFromThePreviousRelease) {
    // Members say these only to each other, or to a person who asks Patroni.
    const std::vector<std::string> unread{"/collation/libc",      "/collation/icu",
                                          "/backupServer",        "/divergedWal/timeline",
                                          "/divergedWal/forkLsn", "/guard/recorder"};
    for (const std::string release : {"current", "0.8"}) {
        const auto fixtures = fixturesIn(release + "/tags");
        ASSERT_FALSE(fixtures.empty());
        for (const auto& [name, tags] : fixtures) {
            const Json read = contract::toJson(contract::fromJson<contract::Tags>(tags)).flatten();
            const Json published = tags.flatten();
            for (const auto& item : published.items()) {
                const auto& key = item.key();
                if (std::ranges::none_of(unread,
                                         [&](const auto& one) { return key.starts_with(one); })) {
                    EXPECT_EQ(read.value(key, Json()), item.value())
                        << release << " " << name << key;
                }
            }
        }
    }
}

TEST(Contract, ATagOfAnotherTypeCountsAsMissing) {
    const auto tags = contract::fromJson<contract::Tags>(
        base::parseJson(R"({"major": "17", "tls": 1, "archive": [], "overridden": {"a": 1},
                            "region": {"term": 2, "writable": "yes"}, "newer": true})")
            .value());
    EXPECT_EQ(contract::toJson(tags),
              contract::toJson(contract::Tags{.region = contract::RegionTag{.term = 2}}));
}

// The members keep their repository while the backup pod is down, whichever release wrote it.
TEST(Contract, TheSettingsOfThePreviousReleaseAreWrittenBackUnchanged) {
    int members = 0;
    for (auto [name, settings] : fixturesIn("0.8/settings")) {
        if (name.starts_with("member-")) {
            if (settings.contains("regions")) {
                settings["regions"].erase("outdated");  // nothing reads this key any more
            }
            EXPECT_EQ(contract::toJson(contract::fromJson<contract::Member>(settings)), settings);
            ++members;
        }
    }
    EXPECT_GT(members, 0);
}

class ContractSettings : public LostStatus {
  protected:
    void start(const std::string& database, const std::string& spec = "{}") {
        app_ = {};
        objects_.clear();
        run(R"({"replicas": 0, )" + database + "}", spec);
    }

    Json annotationOf(const std::string& object, const std::string& name) const {
        const auto& spec = objects_.at(object).at("spec");
        const auto& pod = (spec.contains("jobTemplate") ? spec.at("jobTemplate").at("spec") : spec)
                              .at("template");
        return base::parseJson(pod.at("metadata").at("annotations").at(name).get<std::string>())
            .value();
    }

    Json podSettings(const std::string& object) const {
        return annotationOf(object, "scalableapp.dev/settings.json");
    }

    Json startup(const std::string& set) const {
        return annotationOf("StatefulSet/" + set, "scalableapp.dev/patroni.yml").at("scalableapp");
    }

    // With a backup pod that has written to the repository.
    Json member(int64_t cluster = 0) const {
        const auto db = plan::clusterOf(app_, cluster);
        auto seen = observe();
        if (db.spec.backup) {
            seen.answers[std::string(plan::kBackupPoll) + "/pod"] = {
                200,
                base::dumpJson({{"id", *plan::repositorySettings(db).id}, {"writable", true}})};
        }
        const Json wanted =
            plan::wantedSettings(db, seen, plan::databaseCluster(db, seen), Json::object());
        return base::parseJson(textAt(wanted, "/scalableapp")).value();
    }

    void addStore(const std::string& store, const std::string& fields) {
        const auto bucket = R"("encryptionSecretName": "phrase", ")" + store +
                            R"(": {"secretName": "keys", "path": "backups", )" + fields + "}";
        start(R"("backup": {)" + bucket +
              R"(}, "restore": {"targetTime": "2027-01-01T00:00:00Z", "from": {)" + bucket + "}}");
        written_["member-" + store] = member();
        written_["startup-" + store] = startup("shop-pg");
    }

    std::map<std::string, Json> written_;
};

TEST_F(ContractSettings, AreThoseOfTheFixturesAndHaveEveryKey) {
    tags_["instance"] = "0b6f6c1e-5d0a-4c53-9a52-7f3d1c2e8a90";
    addStore("s3", R"("bucket": "data", "region": "eu-west-1")");
    addStore("gcs", R"("bucket": "data")");
    addStore("azure", R"("account": "shop", "container": "data")");

    tags_["shards"] = {{"shards", {0, 1}}, {"routed", 2}};
    start(R"("backup": {"whenStalled": "KeepServing"},
        "restore": {"from": {"application": "old"}, "allowDamaged": true},
        "storage": {"sizeGiB": 10, "maxSizeGiB": 20}, "extensions": ["pg_cron"], "collationChange": "Reindex",
        "databases": [{"name": "billing", "extensions": ["citext"]}],
        "roles": [{"name": "report", "access": "ReadOnly"}],
        "sharding": {"logicalShards": 2, "clusters": 2, "copiedTables": ["countries"],
                     "tables": [{"name": "orders", "key": "customer_id", "uniqueWithinShard": ["orders_code_key"]}]})");
    written_["member-sharded"] = member();
    written_["member-further-cluster"] = member(1);
    written_["startup-volume"] = startup("shop-pg");
    written_["pooler-sharded"] = podSettings("Deployment/shop-pooler");
    written_["backup-volume"] = podSettings("StatefulSet/shop-backup");
    written_["rehearsal-volume"] = podSettings("CronJob/shop-rehearsal");
    app_.migration.emplace();
    written_["member-sharded-migrating"] = member();
    start(R"("sharding": {"logicalShards": 2, "clusters": 2}, "restore": {"from": {
        "encryptionSecretName": "phrase", "s3": {"bucket": "data", "path": "backups", "secretName": "keys"}}})");
    written_["startup-further-cluster"] = startup("shop-pg-s1");
    tags_.erase("shards");
    start(R"("restore": {"from": {"application": "old"}})");
    app_.web.replicas = 0;
    written_["member-restored"] = member();

    tags_ = {{"region", {{"state", "Primary"}, {"writable", true}, {"inSync", true}, {"term", 1}}}};
    start(R"("tls": {"required": true})", R"({"loadBalancer": {"algorithm": "RoundRobin"},
        "migration": {"command": ["migrate"]}, "cdn": {"purgeToken": "1", "paths": [{"match": "/*", "ttlSeconds": 60}]},
        "geo": {"region": "east", "primary": {"region": "west", "term": 2}, "regions": [
            {"name": "east", "database": "db.east.example:5432", "web": "https://east.example"},
            {"name": "west", "database": "db.west.example:5432", "web": "https://west.example"}]}})");
    objects_.erase(jobNamed("shop-migration"));
    app_.cache.emplace();
    app_.status.geo.edit().jobsStoppedAt = {{"billing", "2027-01-01T00:00:00Z"}};
    written_["member-regions"] = member();
    start(R"("sharding": {"logicalShards": 2, "clusters": 2})",
          R"({"loadBalancer": {"algorithm": "RoundRobin"},
        "geo": {"region": "east", "primary": {"region": "east"}, "regions": [
            {"name": "east", "database": "east.example:5432", "clusters": ["east.example:5433"], "web": "https://east.example"},
            {"name": "west", "database": "west.example:5432", "clusters": ["west.example:5433"], "web": "https://west.example"}]}})");
    app_.web.canary.emplace();
    written_["member-sharded-regions"] = member();

    tags_ = {{"guard", {{"step", "Disarmed"}}}};
    start(R"("tls": {"required": false})",
          R"({"migration": {"command": ["migrate"], "guard": {}}})");
    app_.status.canary.edit().step = api::CanaryStep::Starting;
    written_["member-guard"] = member();

    start(R"("tls": {"required": false})", R"({"copy": {"mask": ["bin/mask"]}})");
    written_["member-masking"] = member();

    tags_ = {{"major", 17}, {"keptMajor", 15}};
    start(R"("import": {"secretName": "source"}, "image": "postgres:17")");
    written_["member-import"] = member();
    tags_ = {{"major", 15}};
    start(R"("backup": {}, "image": "postgres:15")");
    pretendBackup(app_.status.backup);
    run(R"({"replicas": 0, "backup": {}, "image": "postgres:17", "upgradeTo": 17})");
    written_["upgrade-check"] =
        base::parseJson(textAt(objects_.at(jobNamed("shop-upgrade-check")),
                               "/spec/template/spec/containers/0/command/4"))
            .value();

    if (std::getenv("UPDATE_GOLDEN") != nullptr) {
        for (const auto& [name, settings] : written_) {
            std::ofstream(CONTRACT "/current/settings/" + name + ".json")
                << settings.dump(2) << "\n";
        }
    }
    EXPECT_EQ(Json::diff(fixturesIn("current/settings"), written_).dump(), "[]");
    // Only an Azure bucket has an account, and the repository of these pods is the members'.
    const auto isCovered =
        testing::Each(testing::ContainsRegex("(s3|gcs)/account$|^/repository/(s3|gcs|azure)"));
    EXPECT_THAT(keysWithoutExample<contract::Member>(written_, "member-"), isCovered);
    EXPECT_THAT(keysWithoutExample<contract::Startup>(written_, "startup-"), isCovered);
    EXPECT_THAT(keysWithoutExample<contract::Pooler>(written_, "pooler-"), isCovered);
    EXPECT_THAT(keysWithoutExample<contract::BackupPod>(written_, "backup-"), isCovered);
    EXPECT_THAT(keysWithoutExample<contract::Rehearsal>(written_, "rehearsal-"), isCovered);
    EXPECT_THAT(keysWithoutExample<contract::UpgradeJob>(written_, "upgrade-"), isCovered);
}

}  // namespace
}  // namespace database_test
