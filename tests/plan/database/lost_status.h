// A fixture that runs an application, takes its status away, and checks that nothing changes.
#pragma once

#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>

#include "plan/plan.h"

namespace database_test {

class LostStatus : public testing::Test {
  protected:
    // Changes the spec and applies plans until the change has taken effect.
    void run(const std::string& database, const std::string& spec = "{}");
    void settle();

    // Fails if a plan made without the status adds or removes a workload, or changes its pods. It
    // tries both members that answer at once and members that are down during the first plans.
    void expectNoChange();

    void loseStatus();
    plan::Plan reconcile();
    plan::Observed observe() const;
    bool has(const std::string& object) const { return objects_.contains(object); }
    std::string variable(const std::string& name) const;  // A web pod variable's value or Secret.
    std::string jobNamed(const std::string& prefix) const;
    void endJob(const std::string& job, const char* how);

    api::ScalableApp app_;
    std::map<std::string, base::Json> objects_;      // by "Kind/name"
    base::Json tags_ = base::Json::object();         // The Patroni tags of cluster 0's primary.
    base::Json furtherTags_ = base::Json::object();  // The tags of the other primaries.
    std::map<std::string, base::Json> annotations_;  // Annotations that a user has added.
    std::set<std::string> down_;                     // workloads without a ready pod

  private:
    void addMember(const base::Json& set, plan::Observed& seen) const;
    std::map<std::string, base::Json> workloads() const;
};

}  // namespace database_test
