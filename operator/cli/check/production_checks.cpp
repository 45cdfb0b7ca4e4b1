#include "cli/check/production_checks.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "cli/advice/bulkhead.h"
#include "cli/plan/ceilings.h"
#include "cli/status/causes.h"
#include "plan/cache/clients.h"
#include "plan/capacity.h"
#include "plan/common/proxy_limits.h"
#include "plan/queue/connections.h"

namespace cli {
namespace {

class Checklist {
  public:
    explicit Checklist(const api::ScalableApp& app) : app_(app) {}

    std::vector<Check> all() && {
        checkStatus();
        checkWeb();
        checkCapacity();
        if (app_.database) {
            checkDatabase(*app_.database);
        }
        if (app_.database || app_.cache || app_.queue) {
            item(app_.deletionPolicy == api::DeletionPolicy::Retain,
                 "data outlives the application", "deleting the application deletes its data",
                 "remove `deletionPolicy: Delete`");
        }
        return std::move(checks_);
    }

  private:
    void item(bool holds, const char* good, const std::string& bad, const std::string& remedy,
              Verdict otherwise = Verdict::Warning) {
        checks_.push_back(holds ? Check{Verdict::Good, good, ""} : Check{otherwise, bad, remedy});
    }

    std::string command(const char* verb) const {
        return std::string("kubectl scalableapp ") + verb + " " + app_.name + " -n " +
               app_.namespace_;
    }

    void checkStatus() {
        item(isTrue(app_.status, "Ready"), "Ready", "not Ready", command("status"), Verdict::Bad);
        item(!isTrue(app_.status, "RestartPending"), "no restart is pending",
             "servers run an earlier operator's pod template", command("status"));
        const auto& points = app_.status.singlePointsOfFailure;
        if (points.empty() && isTrue(app_.status, "Ready")) {
            checks_.push_back({Verdict::Good, "no single point of failure", ""});
        }
        for (const auto& point : points) {
            checks_.push_back({Verdict::Warning, point.tier + ": " + point.what, point.why});
        }
        for (const auto& warning : app_.status.warnings) {
            // kNoRoomForPods is skipped, because passedCeilings() already reports it.
            if (warning.reason != plan::kNoRoomForPods) {
                checks_.push_back(
                    {verdictOfWarning(warning, app_.status), warning.reason, warning.message});
            }
        }
    }

    void checkWeb() {
        const auto name = app_.web.image.substr(app_.web.image.rfind('/') + 1);
        item(name.contains(':') && !name.ends_with(":latest"), "the image has a version",
             "the image has no version",
             "give `web.image` a tag for each release, or a digest: migrations and rollbacks go "
             "by it");
        item(app_.web.resources.limits.contains("memory"), "web pods have a memory limit",
             "web pods have no memory limit", "set `web.resources.limits.memory`");
        for (const auto& volume : app_.web.parts.volumes) {
            if (!volume.claim.empty() && !volume.mount.readOnly) {
                checks_.push_back(
                    {Verdict::Warning,
                     "web pods write to the PersistentVolumeClaim " + volume.claim,
                     "pods on several nodes need ReadWriteMany and may need `spec.fsGroup`, and "
                     "the operator does not back it up: prefer `bucket` for uploads"});
            }
        }
        const auto exposure = app_.loadBalancer.exposure;
        if (exposure != api::Exposure::ClusterIP) {
            item(app_.loadBalancer.servesHttps(), "visitors get HTTPS", "no certificate is set",
                 "set `loadBalancer.tlsSecretName` with "
                 "`exposure` Ingress or Gateway, or `externalTLS` if the platform has one");
        }
    }

    void checkCapacity() {
        if (app_.hasLoadBalancerTier()) {
            item(!advice::lacksBulkheadWait(app_), "a bulkhead limits how long requests wait",
                 "an overload of the web pods can outlast its cause",
                 "consider `resilience.bulkhead` with `maxWaitMilliseconds`, for which `" +
                     command("advise") + "` proposes figures at a busy time. " +
                     advice::kBulkheadPrice);
        } else if (!app_.monitoring.availabilityTarget.empty()) {
            checks_.push_back(
                {Verdict::Warning,
                 "no load balancer counts requests for `monitoring.availabilityTarget`",
                 "set `loadBalancer.algorithm`"});
        }
        for (const auto& risk : plan::proxyMemoryRisks(app_)) {
            checks_.push_back({Verdict::Warning, risk.what, risk.remedy});
        }
        if (app_.cache && app_.cache->memoryMiB < plan::redisSafeMiB()) {
            checks_.push_back({Verdict::Warning,
                               "Redis admits more clients than the " +
                                   std::to_string(plan::redisClientRoom(app_.cache->memoryMiB)) +
                                   " that can be active at once, and may then disconnect some",
                               "if you expect thousands of clients, raise `cache.memoryMiB` to " +
                                   std::to_string(plan::redisSafeMiB())});
        }
        if (app_.queue) {
            checkBrokerConnections(*app_.queue);
        }
        for (const auto& ceiling : passedCeilings(app_)) {
            checks_.push_back({Verdict::Warning, ceiling.what, ceiling.remedy});
        }
    }

    void checkBrokerConnections(const api::Queue& queue) {
        constexpr int64_t kHighestSetting = 60'000;
        const auto safe = plan::safeBrokerConnections(queue);
        item(plan::brokerConnectionLimit(queue) <= safe,
             "a broker admits no more connections than its memory holds",
             "a broker admits more than the " + std::to_string(safe) +
                 " connections that its memory holds, and can then be killed",
             "set `connection_max` in `queue.parameters` to " +
                 std::to_string(std::min(safe, kHighestSetting)) +
                 ", or raise `queue.resources.limits.memory`");
    }

    void checkDatabase(const api::Database& database) {
        item(database.maxSizeGiB.has_value(), "the database's volumes may grow",
             "the database's volumes have a fixed size", "set `database.storage.maxSizeGiB`");
        item(database.tls && database.tls->required, "the database requires TLS",
             "the database accepts clients without TLS", "set `database.tls.required`");
        if (!database.backup) {
            return;  // the status already reports missing backups as a single point of failure
        }
        item(database.backup->bucket.has_value(), "backups are outside the cluster",
             "backups are lost with the cluster",
             "set `s3`, `gcs` or `azure` in `database.backup`");
        item(isTrue(app_.status, "BackupReady") && isTrue(app_.status, "ArchiveHealthy"),
             "backups and WAL archive are current", "backups or WAL archive are not current",
             command("status"), Verdict::Bad);
        item(isTrue(app_.status, "RehearsalPassed"), "the last restore rehearsal passed",
             "no restore rehearsal has passed",
             "kubectl -n " + app_.namespace_ + " create job rehearsal --from=cronjob/" + app_.name +
                 "-rehearsal");
    }

    const api::ScalableApp& app_;
    std::vector<Check> checks_;
};

}  // namespace

std::vector<Check> productionChecks(const api::ScalableApp& app) {
    return Checklist(app).all();
}

}  // namespace cli
