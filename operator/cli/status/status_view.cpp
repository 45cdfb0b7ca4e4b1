#include "cli/status/status_view.h"

#include <algorithm>
#include <chrono>
#include <format>

#include "api/labels.h"
#include "api/pod.h"
#include "base/json.h"
#include "base/text.h"
#include "chaos/report/findings.h"
#include "cli/common/pod_state.h"
#include "cli/common/table.h"
#include "cli/status/causes.h"
#include "cli/status/out_of_date.h"
#include "cli/status/remedies.h"
#include "cli/status/stale_secrets.h"
#include "plan/common/log_excerpt.h"
#include "plan/root_cause.h"

namespace cli {
namespace {

constexpr const char* kZoneLabel = "topology.kubernetes.io/zone";

PodRow rowOf(const base::Json& pod, const std::map<std::string, std::string>& zoneOfNode) {
    PodRow row;
    row.name = base::stringAt(pod, "/metadata/name").value_or("");
    row.tier = labelOf(pod, api::kTierLabel);
    row.node = base::stringAt(pod, "/spec/nodeName").value_or("");
    auto zone = zoneOfNode.find(row.node);
    row.zone = zone != zoneOfNode.end() ? zone->second : labelOf(pod, kZoneLabel);
    row.state = podState(pod);
    row.createdAt = base::stringAt(pod, "/metadata/creationTimestamp").value_or("");
    row.ready = api::isReadyPod(pod);
    row.image = base::textAt(api::mainContainer(pod), "/image");
    for (const auto& container : base::arrayAt(pod, "/status/containerStatuses")) {
        row.restarts += base::intAt(container, "/restartCount").value_or(0);
    }
    return row;
}

const base::Json* publicService(const base::Json& app, const std::vector<base::Json>& services) {
    auto name = base::stringAt(app, "/metadata/name");
    auto found = std::find_if(services.begin(), services.end(), [&](const base::Json& service) {
        return base::stringAt(service, "/metadata/name") == name;
    });
    return found == services.end() ? nullptr : &*found;
}

Hop serviceHop(const base::Json* service) {
    if (service == nullptr) {
        return {.name = "entry", .detail = "no Service yet", .works = false};
    }
    auto address = base::stringAt(*service, "/spec/clusterIP");
    return {.name = "entry",
            .detail = "Service " + base::stringAt(*service, "/metadata/name").value_or("") + ", " +
                      address.value_or("no address") + ":" +
                      std::to_string(base::intAt(*service, "/spec/ports/0/port").value_or(0)),
            .works = address.has_value()};
}

bool isInDigits(const std::string& text) {
    return text.find(':') != std::string::npos ||
           text.find_first_not_of("0123456789.") == std::string::npos;
}

// From outside: the name that visitors ask for. Inside the cluster a Service has its name by
// itself.
Hop nameHop(const base::Json& app, const std::string& entry,
            const std::optional<NameLookup>& lookup, const base::Json* service) {
    if (!lookup) {
        auto text = [&](const char* pointer) { return base::stringAt(app, pointer).value_or(""); };
        std::string name = text("/metadata/name") + "." + text("/metadata/namespace") + ".svc";
        return {.name = "dns",
                .detail = name + (service == nullptr ? " has no Service" : ", in the cluster only"),
                .works = service != nullptr};
    }
    Hop hop{.name = "dns", .detail = lookup->host, .works = true};
    if (lookup->addresses.empty()) {
        hop.works = lookup->problem.empty();
        hop.detail = hop.works ? lookup->host + ", no name server answers here" : lookup->problem;
        return hop;
    }
    hop.detail += " is " + base::join(lookup->addresses, ", ");
    // A commercial CDN in front has addresses of its own.
    bool direct = base::arrayAt(app, "/spec/cdn/providers").empty() && !entry.empty();
    if (direct && isInDigits(entry) && !std::ranges::contains(lookup->addresses, entry)) {
        hop.works = false;
        hop.detail += ", the entry point is " + entry;
    }
    return hop;
}

// The pod that the cause names. If that is gone or has recovered, another that fails so, else one
// that is not ready; null: there is none.
const base::Json* podOf(const api::CauseStatus& cause, const std::vector<base::Json>& pods) {
    for (const auto& pod : pods) {
        if (base::textAt(pod, "/metadata/name") == cause.pod && !api::isReadyPod(pod)) {
            return &pod;
        }
    }
    const base::Json* out = nullptr;
    for (const auto& pod : pods) {
        if (labelOf(pod, api::kTierLabel) != cause.tier || api::isReadyPod(pod)) {
            continue;
        }
        auto own = plan::causeOfPod(pod);
        if (own && own->reason == cause.reason && own->container == cause.container) {
            return &pod;
        }
        out = out == nullptr ? &pod : out;
    }
    return out;
}

// The last line that says something, as a terminal can show it.
std::string lastLine(const base::Json& app, const std::string& log) {
    constexpr size_t kMost = 200;
    if (log.empty()) {
        return "";
    }
    auto spec = api::parseScalableApp(app, api::UnknownFields::Ignore);
    if (!spec) {
        // Nothing says which variables are secret, so any may be.
        spec = api::ScalableApp();
        spec->envFrom.emplace_back().secret = "unknown";
    }
    const auto lines = plan::logExcerpt(*spec, log);
    return lines.empty() ? "" : base::cutUtf8(lines.back(), kMost);
}

// `export dns` writes records for names that are shared with others; a plain one people make.
std::string remedyOfName(const AppView& view, const base::Json& app) {
    bool exported =
        !base::arrayAt(app, "/spec/cdn/providers").empty() ||
        (base::at(app, "/spec/geo") != nullptr && base::textAt(app, "/spec/geo/dns") != "None");
    if (exported) {
        return "point the name's DNS records to the entry point: kubectl scalableapp export dns " +
               view.name + " -n " + view.namespace_;
    }
    const auto& entry = view.status.exposure->address;
    return "create a DNS record for " + publicName(app, view.status) + " that leads to " +
           (!entry.empty() ? entry : "the external address of the Service, Ingress or Gateway");
}

// What is wrong with a hop, by the condition that tells of it.
std::string remedyOfHop(const AppView& view, const base::Json& app, const Hop& hop) {
    if (hop.name == "dns") {
        return publicName(app, view.status).empty() ? "" : remedyOfName(view, app);
    }
    const auto* condition = api::findCondition(view.status.conditions, hop.condition);
    return condition == nullptr
               ? ""
               : remedyFor(condition->reason,
                           {.namespace_ = view.namespace_,
                            .app = view.name,
                            .tier = hop.tier,
                            .cause = causeOfTier(view.status, hop.tier, *condition)});
}

std::string remedyOfRootCause(const AppView& view, const api::CauseStatus& cause,
                              const Evidence& evidence) {
    const auto* ready = api::findCondition(view.status.conditions, "Ready");
    if (ready == nullptr || view.ready) {
        return "";
    }
    Where where{.namespace_ = view.namespace_,
                .app = view.name,
                .tier = cause.tier,
                .cause = cause,
                .lastWords = evidence.log,
                .pod = podOf(cause, evidence.pods)};
    auto out = remedyFor(ready->reason, where);
    return out.empty() ? remedyFor(cause.reason, where) : out;
}

std::string remedyOfCondition(const AppView& view, const char* type, const char* status) {
    const auto* condition = api::findCondition(view.status.conditions, type);
    return condition == nullptr || condition->status != status
               ? ""
               : remedyFor(condition->reason, {.namespace_ = view.namespace_, .app = view.name});
}

std::string remedyOfFirstBroken(const AppView& view, const base::Json& app) {
    auto broken = std::find_if(view.path.begin(), view.path.end(),
                               [&](const Hop& hop) { return hop.name == view.firstBroken; });
    return broken == view.path.end() ? "" : remedyOfHop(view, app, *broken);
}

// `remedy`: of the root cause. A pod that only starts has one too: to look at it.
bool isOnItsWay(const AppView& view, const api::CauseStatus& cause, const std::string& remedy) {
    return isTrue(view.status, "Reconciling") && (remedy.empty() || cause.reason == "Starting");
}

// About the root cause, by the deepest reason that has a remedy.
std::string whatToDo(const AppView& view, const base::Json& app, const std::string& ofRootCause) {
    bool waits = !view.progress.empty();
    for (const auto& remedy :
         {ofRootCause, remedyOfCondition(view, "Stalled", api::kTrue),
          waits && view.firstBroken == "dns" ? "" : remedyOfFirstBroken(view, app),
          waits ? "" : remedyOfCondition(view, "ZonesSatisfied", api::kFalse)}) {
        if (!remedy.empty()) {
            return remedy;
        }
    }
    return "";
}

std::string rollbackOf(const AppView& view, const api::CauseStatus& cause, const base::Json& app) {
    auto asked = base::textAt(app, "/spec/web/image");
    auto runs = [&](bool ready, bool newImage) {
        return std::any_of(view.pods.begin(), view.pods.end(), [&](const PodRow& pod) {
            return pod.tier == "web" && pod.ready == ready && (pod.image == asked) == newImage;
        });
    };
    bool helps =
        !view.rootCause.empty() && cause.tier == "web" && runs(false, true) && runs(true, false);
    return helps ? "kubectl scalableapp release rollback " + view.name + " -n " + view.namespace_
                 : "";
}

std::optional<Hop> hopOf(const plan::Tier& tier, const base::Json& app, const AppView& view,
                         bool restWorks) {
    if (tier.hop == nullptr) {
        return std::nullopt;
    }
    plan::HopEvidence seen{.app = app, .status = view.status, .restWorks = restWorks};
    for (const auto& pod : view.pods) {
        bool ours = pod.tier == tier.name;
        seen.pods += ours ? 1 : 0;
        seen.readyPods += ours && pod.ready ? 1 : 0;
        seen.image = ours && pod.ready ? pod.image : seen.image;
    }
    auto out = tier.hop(seen);
    if (out) {
        out->tier = tier.name;
        out->condition = out->condition.empty() ? tier.condition : out->condition;
    }
    return out;
}

void followPath(const base::Json& app, const Evidence& evidence,
                const std::vector<plan::Tier>& tiers, AppView& view) {
    // From the last station to the first: those before are told whether those behind work.
    std::vector<Hop> outside;
    std::vector<Hop> inside;
    bool restWorks = true;
    for (const auto& tier : tiers) {
        if (auto hop = hopOf(tier, app, view, restWorks)) {
            restWorks = restWorks && hop->works;
            (tier.outside ? outside : inside).push_back(std::move(*hop));
        }
    }
    const auto* service = publicService(app, evidence.services);
    view.path.push_back(nameHop(app, view.status.exposure->address, evidence.lookup, service));
    view.path.insert(view.path.end(), outside.rbegin(), outside.rend());
    view.path.push_back(serviceHop(service));
    view.path.insert(view.path.end(), inside.rbegin(), inside.rend());
    auto broken =
        std::find_if(view.path.begin(), view.path.end(), [](const Hop& hop) { return !hop.works; });
    // A proxy takes no requests while no web pod is ready, through no fault of its own.
    const auto web = std::ranges::find(view.path, "web", &Hop::name);
    const auto blamed = rootCauseOf(view.status).tier;
    if (web != view.path.end() && !web->works && !blamed.empty() &&
        broken >= view.path.end() - std::ssize(inside)) {
        broken = std::find_if(broken, web,
                              [&](const Hop& hop) { return !hop.works && hop.tier == blamed; });
    }
    view.firstBroken = broken == view.path.end() ? "" : broken->name;
}

std::string singlePoint(const api::SinglePoint& point) {
    std::vector parts{point.tier, point.what, point.why};
    std::erase(parts, "");
    return base::join(parts, ": ");
}

// --- text

std::string age(const std::string& since, base::WallTime now) {
    base::WallTime begin;
    if (!base::parseTime(since, begin)) {
        return "-";
    }
    auto passed = std::chrono::duration_cast<std::chrono::seconds>(now - begin);
    return base::formatAge(std::max(passed, std::chrono::seconds(0)));
}

class Paint {
  public:
    explicit Paint(bool on) : on_(on) {}
    std::string good(const std::string& text) const { return with("32", text); }
    std::string bad(const std::string& text) const { return with("31", text); }
    std::string title(const std::string& text) const { return with("1", text); }
    std::string mark(bool works) const { return works ? good("✔") : bad("✖"); }

  private:
    std::string with(const char* code, const std::string& text) const {
        return on_ ? std::string("\033[") + code + "m" + text + "\033[0m" : text;
    }
    bool on_;
};

std::string orDash(const std::string& text) {
    return text.empty() ? "-" : text;
}

std::string podsTable(const AppView& view, base::WallTime now) {
    std::vector<std::vector<std::string>> rows{
        {"POD", "TIER", "READY", "STATE", "ZONE", "NODE", "AGE", "RESTARTS"}};
    for (const auto& pod : view.pods) {
        rows.push_back({pod.name, orDash(pod.tier), pod.ready ? "yes" : "no", pod.state,
                        orDash(pod.zone), orDash(pod.node), age(pod.createdAt, now),
                        std::to_string(pod.restarts)});
    }
    return alignedTable(rows);
}

std::string conditionsTable(const AppView& view, base::WallTime now) {
    std::vector<std::vector<std::string>> rows{{"CONDITION", "STATUS", "FOR", "REASON", "MESSAGE"}};
    for (const auto& condition : view.status.conditions) {
        rows.push_back({condition.type, condition.status, age(condition.lastTransitionTime, now),
                        condition.reason, condition.message});
    }
    return alignedTable(rows);
}

// The status keeps a set's last operation for good; the screen shows it for an hour. One without a
// deadline is listed only while it runs.
std::string operationLines(const AppView& view, base::WallTime now) {
    std::string out;
    for (const auto& operation : view.status.operations) {
        if (operation.startedAt &&
            (!operation.deadline || now < *operation.deadline + std::chrono::hours(1))) {
            out += std::format("  {} of {}, started {} ago: {}: {}\n", api::word(operation.kind),
                               operation.set.substr(0, operation.set.find('/')),
                               base::formatAge(std::chrono::floor<std::chrono::seconds>(
                                   now - *operation.startedAt)),
                               operation.step, operation.message);
        }
    }
    return out;
}

}  // namespace

std::string publicName(const base::Json& app, const api::AppStatus& status) {
    return status.exposure ? base::textAt(app, "/spec/loadBalancer/host") : "";
}

std::optional<Program> failingProgram(const api::AppStatus& status,
                                      const std::vector<base::Json>& pods) {
    const auto cause = rootCauseOf(status);
    const auto* pod = cause.reason == "CrashLoopBackOff" ? podOf(cause, pods) : nullptr;
    if (pod == nullptr) {
        return std::nullopt;
    }
    return Program{.pod = base::textAt(*pod, "/metadata/name"),
                   .container = cause.container,
                   .endedBefore = hasEndedBefore(*pod, cause.container)};
}

AppView viewOf(const base::Json& app, const Evidence& evidence,
               const std::vector<plan::Tier>& tiers) {
    AppView view;
    view.name = base::stringAt(app, "/metadata/name").value_or("");
    view.namespace_ = base::stringAt(app, "/metadata/namespace").value_or("");
    view.status = api::statusIn<api::AppStatus>(app);
    view.deleting = base::at(app, "/metadata/deletionTimestamp") != nullptr;
    const auto* ready = api::findCondition(view.status.conditions, "Ready");
    view.ready = isTrue(view.status, "Ready");
    const auto cause = rootCauseOf(view.status);
    auto remedy = remedyOfRootCause(view, cause, evidence);
    if (ready != nullptr && !view.ready) {
        auto& line = isOnItsWay(view, cause, remedy) ? view.progress : view.rootCause;
        // What mends it stands below.
        line = cause.message.empty() ? ready->reason : cause.message;
        view.lastWords = lastLine(app, evidence.log);
    }
    for (const auto& pod : evidence.pods) {
        view.pods.push_back(rowOf(pod, evidence.zoneOfNode));
    }
    std::sort(view.pods.begin(), view.pods.end(),
              [](const PodRow& a, const PodRow& b) { return a.name < b.name; });
    followPath(app, evidence, tiers, view);
    view.whatToDo = whatToDo(view, app, remedy);
    view.rollback = rollbackOf(view, cause, app);
    if (const auto* errors = api::findCondition(view.status.conditions, "HighErrorRate")) {
        view.errors = errors->message;
        view.errorsRemedy = remedyOfCondition(view, "HighErrorRate", api::kTrue);
    }
    if (const auto* maintenance = api::findCondition(view.status.conditions, "InMaintenance")) {
        view.maintenance = maintenance->message;
    }
    for (const auto& warning : view.status.warnings) {
        view.warnings.push_back(warning.tier + ": " + warning.message);
    }
    for (const auto& secret : evidence.changedSecrets) {
        view.warnings.push_back(changedSecretWarning(secret, {view.namespace_, view.name}));
    }
    for (const auto& entry : view.status.singlePointsOfFailure) {
        view.singlePointsOfFailure.push_back(singlePoint(entry));
    }
    return view;
}

std::string text(const AppView& view, base::WallTime now, bool colour) {
    Paint paint(colour);
    std::string state = view.ready ? paint.good("Ready") : paint.bad("not ready");
    if (view.deleting) {
        state = paint.bad("being deleted");
    } else if (view.status.conditions.empty()) {
        state = paint.bad("no status yet: is the operator running?");
    } else if (!view.outOfDate.empty()) {
        state = paint.bad("status out of date");
    }
    std::string out = paint.title(view.name) + " in " + view.namespace_ + ": " + state +
                      (view.status.stage.empty() ? "" : ", growth stage " + view.status.stage) +
                      "\n";
    if (view.operator_.missing) {
        out += paint.bad("✖ no operator is running, so this status may be out of date") +
               "\n  see why: " + view.operator_.remedy + "\n";
    } else if (!view.outOfDate.empty()) {
        out += paint.bad("✖ the pods contradict the status (" + view.outOfDate + ")") + "\n  " +
               kOutOfDateRemedy + "\n";
    }
    if (!view.errors.empty()) {
        out += paint.bad("✖ requests fail: " + view.errors) +
               "\n  what to do: " + view.errorsRemedy + "\n";
    }
    if (view.ready && !view.maintenance.empty()) {
        out += "in maintenance: " + view.maintenance +
               "; to end it: kubectl scalableapp maintenance off " + view.name + " -n " +
               view.namespace_ + "\n";
    }
    if (!view.rootCause.empty()) {
        out += paint.bad("✖ root cause: " + view.rootCause) + "\n";
    }
    if (!view.progress.empty()) {
        out += "in progress: " + view.progress + "\n";
    }
    if (!view.lastWords.empty()) {
        out += "  its last log line: " + view.lastWords + "\n";
    }
    if (!view.whatToDo.empty()) {
        out += "  what to do: " + view.whatToDo + "\n";
    }
    if (!view.rollback.empty()) {
        out += "  or roll back: " + view.rollback + "\n";
    }
    if (const auto* pending = api::findCondition(view.status.conditions, "RestartPending");
        pending != nullptr && pending->status == api::kTrue) {
        out += "restart pending: " + pending->message + "\n";
    }
    if (const auto* fix = api::findCondition(view.status.conditions, "SafetyFixPending")) {
        out += "safety fix: " + fix->message + "\n";
    }
    out += "\n" + paint.title("Traffic") + "\n";
    const auto marker = view.firstBroken == "web" && !view.progress.empty()
                            ? "  <- not serving yet"
                            : paint.bad("  <- broken from here on");
    for (const auto& hop : view.path) {
        out += "  " + paint.mark(hop.works) + " " + hop.name + "  " + hop.detail +
               (hop.name == view.firstBroken ? marker : "") + "\n";
    }
    out += "\n" + podsTable(view, now) + "\n" + conditionsTable(view, now);
    if (auto lines = operationLines(view, now); !lines.empty()) {
        out += "\n" + paint.title("Operations") + "\n" + lines;
    }
    out += view.chaosSchedules.empty() ? "" : "\n" + paint.title("Chaos schedules") + "\n";
    for (const auto& schedule : view.chaosSchedules) {
        out += "  " + schedule.line + "\n";
        for (const auto& note : schedule.notes()) {
            out += "    " + note + "\n";
        }
    }
    if (!view.warnings.empty()) {
        out += "\n" + paint.title("Warnings") + "\n";
        for (const auto& warning : view.warnings) {
            out += "  " + warning + "\n";
        }
    }
    if (!view.singlePointsOfFailure.empty()) {
        out += "\n" + paint.title("Single points of failure") + "\n";
        for (const auto& point : view.singlePointsOfFailure) {
            out += "  " + point + "\n";
        }
    }
    if (!view.operator_.notChecked.empty()) {
        out += "\nNot checked whether an operator is running: " + view.operator_.notChecked + "\n";
    }
    if (!view.notChecked.empty()) {
        out += "Not checked " + view.notChecked + "\n";
    }
    return out;
}

base::Json json(const AppView& view) {
    base::Json out = {{"name", view.name},
                      {"namespace", view.namespace_},
                      {"ready", view.ready},
                      {"stage", view.status.stage},
                      {"rootCause", view.rootCause},
                      {"progress", view.progress},
                      {"lastWords", view.lastWords},
                      {"whatToDo", view.whatToDo},
                      {"firstBroken", view.firstBroken},
                      {"path", base::Json::array()},
                      {"pods", base::Json::array()},
                      {"conditions", base::Json::array()},
                      {"singlePointsOfFailure", view.singlePointsOfFailure}};
    out.update(api::toJson(api::StatusConditions{view.status.conditions}));
    if (view.operator_.missing) {
        out["operator"] = {{"running", false}, {"whatToDo", view.operator_.remedy}};
    } else if (!view.operator_.notChecked.empty()) {
        out["operator"]["notChecked"] = view.operator_.notChecked;
    }
    if (!view.notChecked.empty()) {
        out["notChecked"] = view.notChecked;
    }
    if (!view.outOfDate.empty()) {
        out["outOfDate"] = {{"message", view.outOfDate}, {"whatToDo", kOutOfDateRemedy}};
    }
    for (const auto& operation : view.status.operations) {
        out["operations"].push_back(api::toJson(operation));
    }
    if (!view.warnings.empty()) {
        out["warnings"] = view.warnings;
    }
    for (const auto& schedule : view.chaosSchedules) {
        out["chaosSchedules"].push_back(
            {{"name", schedule.name}, {"summary", schedule.line}, {"problem", schedule.problem}});
        auto& added = out["chaosSchedules"].back();
        for (const auto& finding : schedule.findings) {
            added["findings"].push_back(chaos::report::findingJson(finding));
        }
        if (!schedule.caveats.empty()) {
            added["caveats"] = schedule.caveats;
        }
    }
    if (!view.errors.empty()) {
        out["errors"] = {{"message", view.errors}, {"whatToDo", view.errorsRemedy}};
    }
    if (!view.rollback.empty()) {
        out["rollback"] = view.rollback;
    }
    for (const auto& hop : view.path) {
        out["path"].push_back({{"name", hop.name}, {"detail", hop.detail}, {"works", hop.works}});
    }
    for (const auto& pod : view.pods) {
        out["pods"].push_back({{"name", pod.name},
                               {"tier", pod.tier},
                               {"ready", pod.ready},
                               {"state", pod.state},
                               {"zone", pod.zone},
                               {"node", pod.node},
                               {"createdAt", pod.createdAt},
                               {"restarts", pod.restarts}});
    }
    return out;
}

}  // namespace cli
