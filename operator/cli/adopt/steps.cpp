#include "cli/adopt/steps.h"

#include <algorithm>

#include "api/labels.h"
#include "cli/adopt/tools.h"
#include "plan/adoption.h"

namespace cli::adopt {
namespace {

using base::Json;

std::string patchOf(const Json& patch) {
    return " --type=merge -p '" + base::dumpJson(patch) + "'";
}

// Whose it was, of what the operator writes on it.
Json formerOwner(const Json& object) {
    const auto* owners = base::at(object, "/metadata/ownerReferences");
    return {{"ownerReferences", owners == nullptr ? Json() : *owners},
            {"annotations", {{plan::kAdoptAnnotation, nullptr}}}};
}

class Path {
  public:
    Path(const Running& running, const Change& change)
        : running_(running),
          change_(change),
          kubectl_("kubectl -n " + change.app.namespace_ + " "),
          app_("scalableapp/" + change.app.name),
          old_("deployment/" + nameOf(running.deployment)),
          count_(base::intAt(running.deployment, "/spec/replicas").value_or(1)) {
        if (const auto* autoscaler = autoscalerOf(running)) {
            autoscaler_ = "hpa/" + nameOf(*autoscaler);
        }
        if (!autoscaler_.empty() && !change.keepsAutoscaler) {
            guards_ += " " + autoscaler_;
        }
        for (const auto* budget : budgetsOf(running)) {
            guards_ += " pdb/" + nameOf(*budget);
        }
    }

    std::vector<Step> steps() {
        save();
        makeRoom();
        start();
        if (change_.service != nullptr) {
            handOver();
        }
        if (!holders().empty()) {
            stop();
            cleanUp();
        }
        return std::move(steps_);
    }

  private:
    // The new Deployment has the name of the old one, whose selector cannot change.
    bool sameName() const { return old_ == "deployment/" + change_.app.name + "-web"; }

    std::string saved(const char* what) const { return change_.app.name + what + ".yaml"; }

    std::string restoreGuards() const {
        return guards_.empty() ? "" : kubectl_ + "apply -f " + saved("-guards") + " && ";
    }

    void save() {
        std::vector<std::string> commands{
            "kubectl scalableapp adopt " + old_ + " --name " + change_.app.name + " -n " +
                change_.app.namespace_ + " >" + saved(""),
            kubectl_ + "get " + old_ + " -o yaml >" + saved("-before")};
        if (!guards_.empty()) {
            commands.push_back(kubectl_ + "get" + guards_ + " -o yaml >" + saved("-guards"));
        }
        steps_.push_back(
            {"Save the manifest, read it, and keep what will go.", std::move(commands), ""});
    }

    void makeRoom() {
        if (!sameName()) {
            return;
        }
        std::vector<std::string> commands;
        std::string back = restoreGuards() + kubectl_ + "apply -f " + saved("-before");
        if (change_.keepsAutoscaler) {
            commands.push_back(scaleNew());
            back += " && " + scaleOld();
        }
        if (!guards_.empty()) {
            commands.push_back(kubectl_ + "delete" + guards_);
        }
        commands.push_back(kubectl_ + "delete " + old_ + " --cascade=orphan");
        steps_.push_back(
            {"The new Deployment gets the name of the old one: delete it without its pods, which "
             "keep serving.",
             std::move(commands), std::move(back)});
    }

    void start() {
        std::vector<std::string> commands{kubectl_ + "apply -f " + saved("")};
        if (raised()) {
            commands.push_back(
                kubectl_ + "patch " + app_ +
                patchOf({{"spec", {{"web", {{"autoscaling", {{"minReplicas", count_}}}}}}}}));
        }
        commands.push_back(kubectl_ + "wait --for=condition=WebReady " + app_ + " --timeout=10m");
        steps_.push_back({"New pods start beside the old ones" +
                              std::string(raised() ? ", as many as serve now" : "") +
                              ". Wait until they serve.",
                          std::move(commands), kubectl_ + "delete " + app_});
    }

    // An autoscaler without any load would begin with its least.
    bool raised() const {
        const auto& scaling = change_.app.web.autoscaling;
        return scaling && count_ > scaling->minReplicas;
    }

    void handOver() {
        const auto& name = change_.app.name;
        std::string objects = "service/" + name + (change_.ingress ? " ingress/" + name : "");
        std::string notes = std::string(plan::kAdoptAnnotation) + "=" + name;
        std::string what =
            "Hand the Service over to the application, which points it to the new pods.";
        if (auto tool = toolOf(*change_.service)) {
            notes += " " + tool->keep;
            what +=
                " " + tool->name +
                " holds it too: remove it from its source then, or each sync reverts the change.";
        }
        Json selector = change_.service->at("spec").at("selector");
        for (const char* label : {api::kAppLabel, api::kTierLabel}) {
            if (!selector.contains(label)) {
                selector[label] = nullptr;
            }
        }
        auto back = kubectl_ + "patch service/" + name +
                    patchOf({{"metadata", formerOwner(*change_.service)},
                             {"spec",
                              {{"selector", selector},
                               {"ports", base::arrayAt(*change_.service, "/spec/ports")}}}});
        if (change_.ingress != nullptr) {
            back = kubectl_ + "patch ingress/" + name +
                   patchOf({{"metadata", formerOwner(*change_.ingress)}}) + " && " + back;
        }
        steps_.push_back({std::move(what),
                          {kubectl_ + "annotate " + objects + " " + notes,
                           kubectl_ + "wait --for=condition=Ready " + app_ + " --timeout=5m"},
                          std::move(back)});
    }

    // Whom the autoscaler that goes on takes care of.
    std::string scaleNew() const {
        return retarget("scalableapp.dev/v1alpha1", "ScalableApp", change_.app.name);
    }
    std::string scaleOld() const {
        return retarget("apps/v1", "Deployment", nameOf(running_.deployment));
    }
    std::string retarget(const char* apiVersion, const char* kind, const std::string& name) const {
        Json target{{"apiVersion", apiVersion}, {"kind", kind}, {"name", name}};
        return kubectl_ + "patch " + autoscaler_ +
               patchOf({{"spec", {{"scaleTargetRef", std::move(target)}}}});
    }

    void stop() {
        std::string what = change_.service == nullptr
                               ? "Point your clients to the Service " + change_.app.name +
                                     ", then delete the old pods."
                               : "Once no node routes traffic to them, delete the old pods.";
        std::vector<std::string> commands{"sleep 10"};
        std::string back;
        if (change_.keepsAutoscaler && !sameName()) {
            commands.push_back(scaleNew());
            back = scaleOld() + " && ";
        }
        // While both are there, no autoscaler changes anything, and no pod can be evicted.
        if (!guards_.empty() && !sameName()) {
            commands.push_back(kubectl_ + "delete" + guards_);
            back += restoreGuards();
        }
        std::string scaled = kubectl_ + "scale " + holders() + " --replicas=";
        commands.push_back(scaled + "0");
        steps_.push_back(
            {std::move(what), std::move(commands), back + scaled + std::to_string(count_)});
    }

    // What the old pods belong to.
    std::string holders() const {
        if (!sameName()) {
            return old_;
        }
        std::string out;
        for (const auto& set : replicaSetsOf(running_)) {
            out += (out.empty() ? "" : " ") + ("replicaset/" + set);
        }
        return out;
    }

    void cleanUp() {
        std::vector<std::string> commands{kubectl_ + "delete " + holders()};
        if (raised()) {
            commands.push_back(kubectl_ + "apply -f " + saved(""));
        }
        steps_.push_back(
            {"When all is well, remove what is left of the old ones" +
                 std::string(raised() ? ", and let the number of pods fall again." : "."),
             std::move(commands), sameName() ? "" : kubectl_ + "apply -f " + saved("-before")});
    }

    const Running& running_;
    const Change& change_;
    std::string kubectl_;
    std::string app_;
    std::string old_;
    int64_t count_;
    std::string autoscaler_;
    std::string guards_;  // the autoscaler, unless it goes on, and budgets
    std::vector<Step> steps_;
};

}  // namespace

std::vector<Step> stepsOf(const Running& running, const Change& change) {
    return Path(running, change).steps();
}

}  // namespace cli::adopt
