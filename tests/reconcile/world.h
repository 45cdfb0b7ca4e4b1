// Runs the reconciler against the in-memory API server, one pass at a time. The caches are filled
// from the server before each pass, so the test decides what the operator has seen.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "apiserver/server.h"
#include "base/json.h"
#include "reconcile/reconciler.h"
#include "support/fake_clock.h"

namespace test {

// A ScalableApp as the API server has it (defaults filled in), in namespace "ns".
base::Json app(const base::Json& web = {{"replicas", 2}}, const std::string& name = "shop");
base::Json autoscaled();

class World : private reconcile::Pods {
  public:
    explicit World(std::shared_ptr<ApiServer> onServer = nullptr);

    base::Json put(const base::Json& object);
    std::optional<base::Json> find(const std::string& kind, const std::string& name) const;
    // Returns a condition of the app's status; empty if it is absent.
    base::Json condition(const std::string& type) const;
    // Changes the spec as a user would.
    void editApp(const std::function<void(base::Json&)>& change);

    // Fills the caches from the server.
    void sync();
    // Puts this version of the app into the cache, even if it is stale.
    void see(const base::Json& app);
    // From now on every Deployment is rolled out and all its pods are ready by the next sync.
    void servePods() { podsServe_ = true; }
    // Creates the web ReplicaSet as the Deployment controller would.
    void putReplicaSet();
    // Stores the app and reconciles until it is Ready and nothing changes.
    void bringToRest(const base::Json& object);
    // Reconciles ns/shop once, without refreshing the caches first.
    runtime::Outcome reconcile();
    runtime::Outcome pass();
    // How often the status was written.
    size_t statusWrites() const;
    // Runs passes until one writes nothing, and returns how many wrote. Fails the test after ten.
    int settle();

    // Returns all children on the server, without UIDs, versions and times, which vary by run.
    std::vector<base::Json> children() const;

    std::shared_ptr<ApiServer> server;
    FakeClock clock;
    std::vector<runtime::Event> events;
    std::vector<std::pair<std::string, std::string>> written;  // Reported writes: scope, version.
    std::stop_source stop;
    reconcile::PodAnswers answers;  // The pods' responses to polls, by poll ID.
    plan::Environment environment;
    bool polling = false;  // Whether the poller would be repeating the polls.
    int looks = 0;         // Counts the reconciles that were not skipped as unchanged.

  private:
    void rollOut();
    reconcile::PollResults poll(const kube::ObjectKey& app, std::vector<plan::PodRequest> polls,
                                const std::stop_token& stop) override;
    void keepPolling(const kube::ObjectKey&, Intervals) override { polling = true; }
    reconcile::PodAnswers send(const kube::ObjectKey& app,
                               const std::vector<plan::PodRequest>& requests,
                               const std::stop_token& stop) override;
    void forget(const kube::ObjectKey&) override { polling = false; }

    std::map<std::string, base::WallTime> silentSince_;

    bool podsServe_ = false;
    std::vector<std::unique_ptr<runtime::Store>> stores_;

  public:
    runtime::Metrics metrics;
    kube::Client client;
    reconcile::Observer observer;
    reconcile::Reconciler reconciler;
};

const kube::ResourceType& typeOf(std::string_view kind);

}  // namespace test
