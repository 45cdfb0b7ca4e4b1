#include "cli/everyday/deploy_command.h"

#include <unistd.h>
#include <cstdio>
#include <memory>

#include "cli/common/kubectl.h"
#include "cli/common/manifest.h"
#include "cli/plan/plan_command.h"

namespace cli {
namespace {

base::Status useImage(const std::string& image, Manifest& manifest) {
    manifest.object["spec"]["web"]["image"] = image;
    auto app = api::parseScalableApp(manifest.object);
    if (!app) {
        return base::fail("--image: " + app.error().message);
    }
    manifest.app = std::move(*app);
    return {};
}

// Through kubectl, whose annotation removes the fields that a manifest has dropped.
int applyDocuments(const Kubectl& kubectl, const std::vector<base::Json>& documents) {
    const auto text =
        base::dumpJson({{"apiVersion", "v1"}, {"kind", "List"}, {"items", documents}});
    const std::unique_ptr<FILE, int (*)(FILE*)> file(std::tmpfile(), std::fclose);
    if (!file || std::fputs(text.c_str(), file.get()) < 0 || std::fflush(file.get()) != 0 ||
        lseek(fileno(file.get()), 0, SEEK_SET) != 0) {
        return complain("cannot write a temporary file for kubectl", kFailed);
    }
    const auto child =
        kubectl.start({"apply", "-f", "-"}, Streams::Inherited, {.input = fileno(file.get())});
    return child->wait() == 0 ? kOk : kFailed;
}

int previewAndApply(const Globals& globals, const Manifests& manifests) {
    const auto session = connect(globals);
    if (!session) {
        return complain(session.error().message);
    }
    const auto kubectl = Kubectl::find(globals, *session);
    if (!kubectl) {
        return complain(kubectl.error().message);
    }
    int code = previewChanges(globals, manifests.apps.front());
    // The release may need the file's ConfigMaps and Secrets, so it does not start without them.
    if (code == kOk && !manifests.others.empty()) {
        code = applyDocuments(*kubectl, manifests.others);
    }
    return code == kOk ? applyDocuments(*kubectl, std::vector(1, manifests.apps.front().object))
                       : code;
}

int followImage(const Globals& globals, const std::string& name, const std::string& image,
                int timeoutSeconds) {
    return withApp(globals, name, [&](const NamedApp& app) {
        return followRollout(app, {.image = image, .timeoutSeconds = timeoutSeconds});
    });
}

int deployFile(Globals globals, const DeployFlags& flags) {
    auto manifests = readEveryDocument({flags.file}, globals.namespace_);
    if (const int code = checkManifests(manifests); code != kOk) {
        return code;
    }
    if (manifests.apps.size() > 1) {
        return complain(
            manifests.apps[1].origin + ": a second ScalableApp: deploy each from its own file",
            kFailed);
    }
    auto& manifest = manifests.apps.front();
    if (const auto used = flags.image.empty() ? base::Status() : useImage(flags.image, manifest);
        !used) {
        return complain(used.error().message, kFailed);
    }
    const auto own = base::textAt(manifest.object, "/metadata/namespace");
    if (!globals.namespace_.empty() && own != globals.namespace_) {
        return complain(manifest.origin + ": its namespace is " + own + ", not " +
                            globals.namespace_ + ": remove -n",
                        kFailed);
    }
    globals.namespace_ = own;
    const int code = previewAndApply(globals, manifests);
    return code == kOk ? followImage(globals, manifest.app.name, manifest.app.web.image,
                                     flags.timeoutSeconds)
                       : code;
}

}  // namespace

int deployCommand(const Globals& globals, const DeployFlags& flags) {
    if (flags.name.empty() == flags.file.empty() || (flags.file.empty() && flags.image.empty())) {
        return complain(
            "use `deploy -f FILE`, or `deploy NAME --image IMAGE` to follow what another tool "
            "applies");
    }
    return flags.file.empty() ? followImage(globals, flags.name, flags.image, flags.timeoutSeconds)
                              : deployFile(globals, flags);
}

}  // namespace cli
