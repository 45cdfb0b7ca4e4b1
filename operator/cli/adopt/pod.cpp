#include "cli/adopt/pod.h"

#include <algorithm>
#include <set>

#include "cli/adopt/defaults.h"
#include "cli/adopt/fields.h"
#include "cli/adopt/health.h"
#include "plan/pod/strategic_merge.h"
#include "plan/pod/web_pods.h"

namespace cli::adopt {
namespace {

using base::Json;

constexpr const char* kPatch = "/spec/web/overrides/podTemplatePatch";

// The application's own container comes first and has the operator's name for it, and any other of
// that name gets a new one.
void nameMain(Json& pod, const std::string& main, Draft& draft) {
    auto& containers = pod["spec"]["containers"];
    auto found = std::find_if(containers.begin(), containers.end(),
                              [&](const Json& one) { return one.value("name", "") == main; });
    if (found != containers.end()) {
        std::rotate(containers.begin(), found, std::next(found));
    }
    for (auto* container : containersOf(pod)) {
        if (container != &containers[0] && (*container)["name"] == plan::kWebContainer) {
            (*container)["name"] = "web-beside";
            draft.note("container \"web\" is called \"web-beside\" then, and \"" + main +
                       "\" is called \"web\"");
        }
    }
    containers[0]["name"] = plan::kWebContainer;
}

// By number in probes and hooks: names of ports change.
void numberPorts(Json& container) {
    std::vector<Json*> hooks;
    for (const char* probe : {"startupProbe", "readinessProbe", "livenessProbe"}) {
        if (container.contains(probe)) {
            hooks.push_back(&container[probe]);
        }
    }
    if (container.contains("lifecycle")) {
        for (auto& hook : container["lifecycle"]) {
            hooks.push_back(&hook);
        }
    }
    for (auto* hook : hooks) {
        for (const char* kind : {"httpGet", "tcpSocket"}) {
            for (const auto& port : base::arrayAt(container, "/ports")) {
                if (hook->contains(kind) && port.contains("name") &&
                    (*hook)[kind].value("port", Json()) == port["name"]) {
                    (*hook)[kind]["port"] = port["containerPort"];
                }
            }
        }
    }
}

// What a tool wrote to have pods replaced, or about a container of the old name.
void dropTraces(Json& pod) {
    auto notes = pod["metadata"].find("annotations");
    if (notes == pod["metadata"].end()) {
        return;
    }
    std::vector<std::string> traces;
    for (const auto& [name, value] : notes->items()) {
        if (name.starts_with("checksum/") || name == "kubectl.kubernetes.io/restartedAt" ||
            name == "kubectl.kubernetes.io/default-container") {
            traces.push_back(name);
        }
    }
    for (const auto& name : traces) {
        notes->erase(name);
    }
    if (notes->empty()) {
        pod["metadata"].erase("annotations");
    }
}

std::set<std::string> foldersOf(const Json& container) {
    std::set<std::string> out;
    for (const auto& mount : base::arrayAt(container, "/volumeMounts")) {
        out.insert(mount.value("name", ""));
    }
    return out;
}

// A sidecar starts before the containers that prepare something, so it can have nothing from them.
bool needsPreparation(const Json& container, const Json& pod) {
    auto folders = foldersOf(container);
    std::set<std::string> written;
    for (const auto& volume : base::arrayAt(pod, "/spec/volumes")) {
        if (!volume.contains("configMap") && !volume.contains("secret")) {
            written.insert(volume.value("name", ""));
        }
    }
    for (const auto& init : base::arrayAt(pod, "/spec/initContainers")) {
        if (init.value("name", "") == container.value("name", "")) {
            return false;
        }
        for (const auto& folder : foldersOf(init)) {
            if (written.contains(folder) && folders.contains(folder)) {
                return true;
            }
        }
    }
    return false;
}

// Those beside the application become sidecars, which are init containers that stay.
void putContainers(Json& pod, Draft& draft) {
    auto& spec = pod["spec"];
    auto inits = Json::array();
    for (const auto& container : base::arrayAt(pod, "/spec/initContainers")) {
        bool stays = container.value("restartPolicy", "") == "Always";
        if (!stays) {
            putContainer("initContainers", container, draft);
        } else if (!needsPreparation(container, pod)) {
            putContainer("sidecars", container, draft);
        }
        inits.push_back(container);
    }
    auto besides = Json::array({spec["containers"][0]});
    for (size_t i = 1; i < spec["containers"].size(); ++i) {
        Json container = spec["containers"][i];
        if (!needsPreparation(container, pod) && putContainer("sidecars", container, draft)) {
            container["restartPolicy"] = "Always";
            inits.push_back(std::move(container));
        } else {
            besides.push_back(std::move(container));
        }
    }
    spec["containers"] = std::move(besides);
    spec.erase("initContainers");
    if (!inits.empty()) {
        spec["initContainers"] = std::move(inits);
    }
}

// --- what is the operator's to say

void settleLabels(const Json& ours, Json& pod, Draft& draft) {
    auto& labels = pod["metadata"]["labels"];
    for (const auto& [label, value] : ours.at("metadata").at("labels").items()) {
        auto had = labels.find(label);
        if (had != labels.end() && *had != value) {
            draft.note("label " + label + "=" + had->get<std::string>() + " of the pods is \"" +
                       value.get<std::string>() +
                       "\" then: see which NetworkPolicies, Services and monitors select it");
        }
        labels[label] = value;
    }
}

// Ports are a matter of `port` and `ports`, but for those that a pod opens on its node.
void settlePorts(const Json& ours, Json& pod, Draft& draft) {
    for (auto* container : containersOf(pod)) {
        const auto had = container->value("ports", Json::array());
        auto ports = (*container)["name"] == plan::kWebContainer
                         ? ours.at("spec").at("containers").at(0).at("ports")
                         : Json::array();
        for (const auto& port : had) {
            if (!port.contains("hostPort")) {
                continue;
            }
            draft.note("port " + base::dumpJson(port["hostPort"]) +
                       " of the node: one pod on each can have it, so new pods wait for nodes "
                       "without an old one");
            auto same = std::find_if(ports.begin(), ports.end(), [&](const Json& one) {
                return one["containerPort"] == port["containerPort"];
            });
            if (same == ports.end()) {
                ports.push_back(port);
            } else {
                (*same)["hostPort"] = port["hostPort"];
            }
        }
        container->erase("ports");
        if (!ports.empty()) {
            (*container)["ports"] = std::move(ports);
        }
    }
}

// Said in full where the operator says something else: a patch then has no null, which some tools
// lose on the way.
void settleRights(Json& pod) {
    auto& spec = pod["spec"];
    for (const char* field : {"automountServiceAccountToken", "enableServiceLinks"}) {
        if (!spec.contains(field)) {
            spec[field] = true;
        }
    }
    auto rights = spec.find("securityContext");
    if (rights != spec.end() && !rights->contains("runAsNonRoot")) {
        (*rights)["runAsNonRoot"] = false;
    }
    for (auto* container : containersOf(pod)) {
        auto own = container->find("securityContext");
        if (own != container->end() && !own->contains("allowPrivilegeEscalation")) {
            (*own)["allowPrivilegeEscalation"] = true;
        }
    }
}

bool hasNull(const Json& value) {
    return value.is_null() ||
           (value.is_structured() && std::any_of(value.begin(), value.end(), hasNull));
}

// The same as before but for what the fields say already.
void putRest(const Json& pod, Draft& draft) {
    auto ours = [&] {
        auto made = plan::webTemplate(draft.app(), "");
        return made ? withoutDefaults(*made) : Json::object();
    };
    auto patch = plan::strategicDifference(ours(), pod);
    if (!patch.empty()) {
        draft.put(kPatch, hasNull(patch) ? Json(base::dumpJsonPretty(patch)) : patch);
    }
    const Json left = plan::strategicDifference(ours(), pod);
    for (const auto& [part, fields] : left.items()) {
        for (const auto& [field, value] : fields.items()) {
            draft.note("`" + part + "." + field + "` of the pod template");
        }
    }
}

}  // namespace

void putPods(const Json& podTemplate, const Entrance& entrance, Draft& draft) {
    auto pod = withoutDefaults(podTemplate);
    for (auto* container : containersOf(pod)) {
        numberPorts(*container);
    }
    nameMain(pod, entrance.container, draft);
    dropTraces(pod);
    if (entrance.port > 0) {
        draft.put("/spec/web/port", entrance.port);
    }
    putProgram("/spec/web", pod["spec"]["containers"][0], draft);
    putVolumes(pod, draft);
    putPorts(pod, draft);
    putHealth(pod, draft);
    putContainers(pod, draft);
    putOverrides(pod, draft);

    auto made = plan::webTemplate(draft.app(), "");
    if (!made) {
        return;
    }
    const auto ours = withoutDefaults(*made);
    settleLabels(ours, pod, draft);
    settlePorts(ours, pod, draft);
    settleHealth(ours, pod, draft);
    settleRights(pod);
    if (!pod["spec"].contains("topologySpreadConstraints")) {
        pod["spec"]["topologySpreadConstraints"] = ours["spec"]["topologySpreadConstraints"];
    }
    putRest(pod, draft);
}

}  // namespace cli::adopt
