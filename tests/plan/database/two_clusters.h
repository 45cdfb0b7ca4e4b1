// A fixture with two clusters of PostgreSQL 15 that have a shard each, and backups.
#pragma once

#include <gmock/gmock.h>

#include "plan/database/lost_status.h"
#include "plan/database/members.h"
#include "plan/database/observed.h"
#include "plan/database/settings.h"
#include "plan/database/sharding/mover.h"

namespace database_test {

class TwoClusters : public LostStatus {
  protected:
    using Json = base::Json;

    static constexpr const char* kInEast = R"({"loadBalancer": {"algorithm": "RoundRobin"}, "geo": {
        "region": "east", "primary": {"region": "east"}, "regions": [
            {"name": "east", "database": "east:5432", "clusters": ["east:5433"], "web": "https://east"},
            {"name": "west", "database": "west:5432", "clusters": ["west:5433"], "web": "https://west"}]}})";

    TwoClusters() {
        tags_ = {{"major", 15}, {"shards", {{"shards", {0, 1}}, {"routed", 2}}}};
        furtherTags_ = {{"major", 15}};
    }

    // Applies a merge patch to the spec and reconciles.
    void change(const std::string& patch) {
        spec_.merge_patch(*base::parseJson(patch));
        run("", spec_.dump());
        advance();
    }

    void advance() {
        for (int i = 0; i < 6; ++i) {
            pretendBackup(app_.status.backup);
            if (app_.status.sharding) {
                for (auto& cluster : app_.status.sharding.edit().clusters) {
                    pretendBackup(cluster.backup);
                }
            }
            reconcile();
        }
    }

    void bothReport(const std::string& state) {
        tags_["region"] = furtherTags_["region"] = {
            {"state", state}, {"writable", state == "Primary"}, {"inSync", true}, {"term", 1}};
    }

    std::string status(const char* pointer) const {
        const Json written = api::toJson(app_.status);
        const auto* value = base::at(written, pointer);
        return value == nullptr     ? ""
               : value->is_string() ? value->get<std::string>()
                                    : value->dump();
    }

    plan::contract::Sharding mover() const { return plan::moverSettings(app_, observe()); }

    Json settingsOf(int64_t cluster, const Json& present = Json::object()) const {
        const auto db = plan::clusterOf(app_, cluster);
        const auto seen = observe();
        return plan::wantedSettings(db, seen, plan::databaseCluster(db, seen), present);
    }

    Json dutiesOf(int64_t cluster, const Json& present = Json::object()) const {
        return *base::parseJson(base::textAt(settingsOf(cluster, present), "/scalableapp"));
    }

    Json spec_ =
        *base::parseJson(R"({"database": {"replicas": 0, "backup": {}, "image": "postgres:15",
                                      "sharding": {"logicalShards": 2, "clusters": 2}}})");
};

}  // namespace database_test
