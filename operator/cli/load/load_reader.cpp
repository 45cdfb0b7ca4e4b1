#include "cli/load/load_reader.h"

#include "api/labels.h"
#include "chaos/model/kinds.h"
#include "kube/encoding.h"

namespace cli::load {
namespace {

const std::string kMetricsApi = "/apis/metrics.k8s.io/v1beta1";
// Nodes are read only as often as metrics-server updates, because a large cluster has many.
constexpr std::chrono::seconds kBetweenNodeReadings{15};

}  // namespace

LoadReader::LoadReader(const Session& session, const Globals& globals, std::chrono::seconds window)
    : client_(*session.client), kubectl_(Kubectl::find(globals, session)), window_(window) {}

Load LoadReader::read(const AppSnapshot& snapshot) {
    Load out;
    const auto usage = readUsage(snapshot, out);
    auto before = std::exchange(meterByPodUid_, {});
    for (const auto& pod : snapshot.pods) {
        if (base::textAt(pod, "/status/phase") != "Running") {
            continue;
        }
        auto& load = out.pods.emplace_back(podLoadOf(snapshot.view.status, pod, usage));
        const auto uid = base::textAt(pod, "/metadata/uid");
        auto source = load.ready ? sourceOf(pod) : std::nullopt;
        if (!source) {
            continue;
        }
        load.hasCounters = true;
        if (!kubectl_ || meterByPodUid_.size() == kMostMeters) {
            out.notMeasured[load.tier] =
                kubectl_ ? "only the first " + std::to_string(kMostMeters) + " servers are read"
                         : "kubectl is not in the PATH";
            continue;
        }
        auto& meter = meterByPodUid_[uid] = std::move(before[uid]);
        if (!meter) {
            meter = std::make_unique<Meter>(*kubectl_, load.name, std::move(*source), window_);
        }
        load.counters = meter->summary();
        if (const auto problem = meter->problem(); load.counters.last.empty() && !problem.empty()) {
            out.notMeasured[load.tier] = load.name + ": " + problem;
        }
    }
    return out;
}

Usage LoadReader::readUsage(const AppSnapshot& snapshot, Load& load) {
    Usage out;
    const auto selector = std::string(api::kAppLabel) + "=" + snapshot.view.name;
    const auto text = client_.getRaw(kMetricsApi + "/namespaces/" + snapshot.view.namespace_ +
                                         "/pods?labelSelector=" + kube::percentEncode(selector),
                                     {});
    if (!text) {
        load.notMeasured[kCpuAndMemory] = text.error().is(kube::ErrorKind::NotFound)
                                              ? "the cluster has no metrics-server"
                                              : text.error().message;
        return out;
    }
    if (const auto list = base::parseJson(*text)) {
        for (const auto& pod : base::arrayAt(*list, "/items")) {
            out.ofPod[base::textAt(pod, "/metadata/name")] = pod;
        }
    }
    readNodes(out);
    return out;
}

// Reads the nodes' CPU usage. A pod without a CPU limit takes its saturation (`cpuShare`) from its
// node, so that value is missing if the user may not read nodes.
void LoadReader::readNodes(Usage& usage) {
    if (const auto now = std::chrono::steady_clock::now(); now >= nextNodeReading_) {
        nextNodeReading_ = now + kBetweenNodeReadings;
        cpuShareOfNode_.clear();
        const auto nodes = client_.list(chaos::kNodes, {}, {});
        const auto text = client_.getRaw(kMetricsApi + "/nodes", {});
        const auto metrics = base::parseJson(text ? *text : "");
        if (nodes && metrics) {
            std::map<std::string, double> allocatable;
            for (const auto& node : nodes->items) {
                allocatable[node->meta().key.name] =
                    quantityAt(node->json(), "/status/allocatable/cpu").value_or(0);
            }
            for (const auto& node : base::arrayAt(*metrics, "/items")) {
                const auto name = base::textAt(node, "/metadata/name");
                if (const auto used = quantityAt(node, "/usage/cpu");
                    used && allocatable[name] > 0) {
                    cpuShareOfNode_[name] = *used / allocatable[name];
                }
            }
        }
    }
    usage.cpuShareOfNode = cpuShareOfNode_;
}

}  // namespace cli::load
