#include "plan/database/import.h"

#include <algorithm>
#include <chrono>

#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/lost_status.h"
#include "plan/database/busy.h"
#include "plan/database/names.h"
#include "plan/database/sets.h"
#include "plan/stateful/kept_template.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

constexpr const char* kDone = "Done";
constexpr const char* kCheckingImport = "Checking";
constexpr const char* kImportIdAnnotation = "scalableapp.dev/import-id";
constexpr size_t kLongestWord = 64;
constexpr size_t kLongestImportMessage = 400;
// The deadline of a cutover whose agent never answers. A working agent gives up much earlier, and
// reopens the source.
constexpr std::chrono::minutes kCutoverTimeout{30};

// Returns the primary's import tag, or null if there is no primary or its agent has not read its
// state yet.
const contract::ImportTag* tagOf(const DatabaseCluster& cluster) {
    const auto* primary = cluster.primary();
    return primary != nullptr && primary->tags.import ? &*primary->tags.import : nullptr;
}

bool isOfImport(const Operation& operation) {
    return operation.kind == kCutover || operation.kind == kCancelImport;
}

std::string cutoverRequestOn(const SetView& view) {
    return view.statefulSet == nullptr
               ? ""
               : annotationOf(*view.statefulSet, kImportRequest).substr(0, kLongestWord);
}

Operation resume(const Cluster& db, const Operation& operation, const contract::ImportTag* tag) {
    if (!db.spec.import) {
        return operation.at(kFailed, "`database.import` was removed");
    }
    if (tag == nullptr || tag->request != operation.parameter("request")) {
        return operation;
    }
    if (auto refusal = lineOf(tag->refusal, kLongestImportMessage); !refusal.empty()) {
        return operation.at(kFailed, refusal);
    }
    if (operation.kind == kCutover && tag->sourceLost) {
        return operation.at(kSucceeded,
                            "this database has the writes that had arrived; the source could not "
                            "be closed, so keep it from coming back");
    }
    return operation.at(kSucceeded, operation.kind == kCutover
                                        ? "this database has every write, and the source is closed"
                                        : "the copy and the source's replication slot are removed");
}

Json statusOf(const contract::ImportTag& tag) {
    Json out = Json::object();
    for (const auto& [field, value] :
         {std::pair{"step", tag.step}, {"slot", tag.slot}, {"request", tag.request}}) {
        if (!value.empty()) {
            out[field] = lineOf(value, kLongestWord);
        }
    }
    for (const auto& [field, value] : {std::pair{"tables", tag.tables},
                                       {"copiedTables", tag.copiedTables},
                                       {"lagMiB", tag.lagMiB},
                                       {"copies", tag.copies}}) {
        if (value) {
            out[field] = std::max<int64_t>(*value, 0);
        }
    }
    return out;
}

std::string progressOf(const ScalableApp& app, const Json& status) {
    auto number = [&](const char* field) {
        return std::to_string(base::intAt(status, field).value_or(0));
    };
    const auto step = base::textAt(status, "/step");
    if (step == "Copying") {
        return number("/copiedTables") + " of " + number("/tables") + " tables are copied";
    }
    if (step == "Following") {
        const auto lag = number("/lagMiB");
        return (lag == "0" ? "less than 1" : "at least " + lag) +
               " MiB behind the source; to switch: kubectl scalableapp import cutover " + app.name +
               " -n " + app.namespace_;
    }
    if (step == "Cancelled") {
        return "the application still uses the source: replace `database.import` with `external`";
    }
    if (step == kDone) {
        return "the application uses this database, and `database.import` can be removed";
    }
    return step == kCheckingImport ? "checking the source" : "the source accepts no connections";
}

}  // namespace

bool usesImportSource(const ScalableApp& app) {
    return app.database->import && app.remembered.cluster(0).database.importStep != kDone;
}

void recoverImport(const ScalableApp& app, const Observed& observed, api::RememberedDatabase& out) {
    if (!app.database->import || !hasLostStatus(app, observed)) {
        return;
    }
    const auto secret = boundDatabaseSecret(observed);
    if (secret == databaseBindingName(app) || secret == poolerName(app)) {
        out.importStep = kDone;
        out.import = {{"step", kDone}};
    }
}

// The import's `id` is the UID of the first StatefulSet. The agent restarts a cancelled import only
// with a new `id`, that is, after the database was removed from the spec and added again.
std::optional<contract::Import> importSettings(const Cluster& db, const Observed& observed) {
    const auto* members = findChild(observed, "StatefulSet", db.name());
    if (!db.spec.import || members == nullptr) {
        return std::nullopt;
    }
    const auto recorded = recordedOperation(db.app, db.name());
    const bool asked = recorded && recorded->running() && isOfImport(*recorded);
    const auto* service = findChild(observed, "Service", db.name());
    const auto id = service == nullptr ? "" : annotationOf(*service, kImportIdAnnotation);
    return contract::Import{.id = id.empty() ? base::textAt(*members, "/metadata/uid") : id,
                            .request = asked ? recorded->parameter("request") : ""};
}

void recordImportId(const Cluster& db, const Observed& observed, TierIntents& out) {
    const auto settings = importSettings(db, observed);
    const auto* service = findChild(observed, "Service", db.name());
    if (settings && service != nullptr &&
        annotationOf(*service, kImportIdAnnotation) != settings->id) {
        out.annotations.push_back(annotationPatch(*service, kImportIdAnnotation, settings->id));
    }
}

std::optional<Progress> importOperation(const Cluster& db, const SetView& view,
                                        const DatabaseCluster& cluster, const Observed& observed) {
    const auto now = observed.now;
    const auto recorded = recordedOperation(db.app, db.name());
    if (recorded && recorded->running()) {
        if (!isOfImport(*recorded)) {
            return std::nullopt;
        }
        return advance(recorded, resume(db, *recorded, tagOf(cluster)), now);
    }
    const auto request = cutoverRequestOn(view);
    const auto kind = request.substr(0, request.find(' '));
    if (!db.spec.import || db.app.management == api::Management::Observe ||
        (kind != kCutover && kind != kCancelImport) ||
        (recorded && recorded->parameter("request") == request)) {
        return std::nullopt;
    }
    const auto second = std::chrono::floor<std::chrono::seconds>(now);  // the status stores seconds
    const Operation requested{.kind = kind,
                              .set = db.name(),
                              .step = "Requested",
                              .message = "waiting for the primary's answer",
                              .startedAt = second,
                              .deadline = second + kCutoverTimeout,
                              .parameters = {{"request", request}}};
    // The automatic restart for safety fixes waits for the end of an import, so the user has to
    // restart outdated members before the cutover.
    if (kind == kCutover && view.statefulSet != nullptr &&
        templatePredates(*view.statefulSet, "0.9")) {
        const auto refusal = "members of 0.8 can switch row-level security off: first run " +
                             restartAdvice(db.app, kDatabaseTier);
        return advance(recorded, requested.at(kFailed, refusal), now);
    }
    // A cutover that conflicts with other work is refused instead of queued, because the user chose
    // this moment for the downtime.
    const auto busy = kind == kCutover ? busyWith(db, observed, Work::Cutover) : std::nullopt;
    return advance(
        recorded,
        busy ? requested.at(kFailed, busy->what + " is running: try again when it has ended")
             : requested,
        now);
}

void removeAnsweredRequest(const Cluster& db, const SetView& view, TierIntents& out) {
    const auto request = cutoverRequestOn(view);
    if (request.empty()) {
        return;
    }
    const auto recorded = recordedOperation(db.app, db.name());
    if (recorded && !recorded->running() && recorded->parameter("request") == request) {
        out.annotations.push_back(annotationPatch(*view.statefulSet, kImportRequest, ""));
    }
}

void reportImport(const Cluster& db, const DatabaseCluster& cluster, TierState& out) {
    if (!db.spec.import) {
        return;
    }
    const auto* tag = tagOf(cluster);
    const auto& before = db.remembered.database.import;
    const Json status = tag != nullptr      ? statusOf(*tag)
                        : !before.is_null() ? before
                                            : Json{{"step", kCheckingImport}};
    out.summary["import"] = status;
    const auto step = base::textAt(status, "/step");
    const bool done = step == kDone;
    const bool checks = step == kCheckingImport;
    ExtraCondition condition{.type = kImportCondition,
                             .value = done,
                             .reason = done                  ? "Imported"
                                       : step == "Copying"   ? "Copying"
                                       : step == "Following" ? "Following"
                                       : step == "Cancelled" ? "Cancelled"
                                       : checks              ? "CheckingSource"
                                                             : "CuttingOver",
                             .message = progressOf(db.app, status)};
    if (tag != nullptr && !tag->estimate.empty()) {
        condition.message += "; " + lineOf(tag->estimate, kLongestImportMessage);
    }
    if (auto why = tag == nullptr ? "" : lineOf(tag->problem, kLongestImportMessage);
        !why.empty()) {
        condition.reason = "ImportBlocked";
        condition.message = why;
        if (!out.cause) {
            out.cause = Cause{.reason = "ImportBlocked", .subject = "", .detail = why, .since = ""};
        }
    }
    out.conditions.push_back(std::move(condition));
    if (auto note = tag == nullptr ? "" : lineOf(tag->warning, kLongestImportMessage);
        !note.empty()) {
        out.warnings.push_back({.reason = "ImportNeedsAttention", .message = std::move(note)});
    }
    // The pods get the new binding in the next reconcile, and Ready has to wait for that.
    if (done && usesImportSource(db.app)) {
        out.doing = out.doing.empty() ? "CuttingOver" : out.doing;
        out.preparing = true;
    }
}

}  // namespace plan
