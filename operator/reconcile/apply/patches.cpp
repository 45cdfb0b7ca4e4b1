// The part of Applier that changes single fields: annotations, JSON patches and replica counts.
#include "base/json.h"
#include "base/log.h"
#include "reconcile/apply.h"
#include "reconcile/apply/errors.h"
#include "reconcile/resources.h"

namespace reconcile {

bool Applier::annotate(const kube::Meta& app, const plan::AnnotationPatch& note,
                       const runtime::ReconcileContext& context, Applied& applied) const {
    return patchMetadata(
        app,
        {.apiVersion = note.apiVersion,
         .kind = note.kind,
         .namespace_ = note.namespace_,
         .name = note.name,
         .metadata = {{"uid", note.uid}, {"annotations", {{note.annotation, note.value}}}}},
        context, applied);
}

bool Applier::patchMetadata(const kube::Meta& app, const plan::MetadataPatch& patch,
                            const runtime::ReconcileContext& context, Applied& applied) const {
    const auto* type = childType(patch.apiVersion, patch.kind);
    if (type == nullptr) {
        applied.retry = unknownKind(patch.apiVersion, patch.kind);
        return false;
    }
    if (!confirm(app, context, applied)) {
        return false;
    }
    kube::ObjectKey key{patch.namespace_, patch.name};
    auto written = client_.patch(*type, key, kube::PatchType::MergePatch,
                                 {{"metadata", patch.metadata}}, context.stop);
    if (written) {
        context.wrote(Observer::scope(*type, key.namespace_), (*written)->meta().resourceVersion);
        // The values are not logged, because they can hold user data such as environment variables.
        const auto notes = patch.metadata.value("annotations", base::Json::object());
        base::logInfo("noted", {{"kind", type->kind},
                                {"object", key.str()},
                                {"note", notes.size() == 1 ? notes.begin().key() : "metadata"}});
        return true;
    }
    // An object that was deleted or replaced meanwhile is not an error. Its watch will report the
    // change.
    const auto& error = written.error();
    bool gone = error.is(kube::ErrorKind::NotFound) || error.is(kube::ErrorKind::Conflict);
    return gone || fail(patch.kind + " \"" + patch.name + "\"", error, applied);
}

bool Applier::patchOne(const kube::Meta& app, const plan::Patch& patch,
                       const runtime::ReconcileContext& context, Applied& applied) const {
    const auto* type = childType(patch.apiVersion, patch.kind);
    if (type == nullptr) {
        applied.retry = unknownKind(patch.apiVersion, patch.kind);
        return false;
    }
    if (!confirm(app, context, applied)) {
        return false;
    }
    kube::ObjectKey key{patch.namespace_, patch.name};
    auto written = client_.patch(*type, key, kube::PatchType::JsonPatch, patch.operations,
                                 context.stop, patch.subresource);
    if (written) {
        context.wrote(Observer::scope(*type, key.namespace_), (*written)->meta().resourceVersion);
        base::logInfo(
            "patched",
            {{"kind", type->kind}, {"object", key.str()}, {"subresource", patch.subresource}});
        return true;
    }
    const auto& error = written.error();
    if (error.is(kube::ErrorKind::NotFound)) {
        return true;  // the object was just deleted, and the watch will report that
    }
    bool passes = isNamespaceTerminating(error) || isRetriedSilently(error) ||
                  error.is(kube::ErrorKind::ServerError);
    if (passes) {
        return fail(patch.kind + " \"" + patch.name + "\"", error, applied);
    }
    base::logInfo("patch refused", {{"object", key.str()}, {"error", error.str()}});
    applied.refused[patch.tier] = error.message.empty() ? error.str() : error.message;
    return true;
}

bool Applier::scaleOne(const kube::Meta& app, const plan::Scale& scale,
                       const std::vector<base::Json>& seen,
                       const runtime::ReconcileContext& context, Applied& applied) const {
    const auto* type = childType(scale.apiVersion, scale.kind);
    if (type == nullptr) {
        applied.retry = unknownKind(scale.apiVersion, scale.kind);
        return false;
    }
    kube::ObjectKey key{scale.namespace_, scale.name};
    kube::ObjectPtr current = observer_.child(*type, key);
    for (const auto& object : applied.written) {
        if (object->meta().kind == scale.kind && object->meta().key == key) {
            current = object;
        }
    }
    bool ours = current != nullptr && !current->meta().deleting &&
                ownershipOf(current->meta(), app) == Ownership::Ours;
    base::Json room;
    if (!ours || base::intAt(treeOf(*current, seen, room), "/spec/replicas") == scale.replicas) {
        return true;
    }
    if (!confirm(app, context, applied)) {
        return false;
    }
    base::Json patch = {{"metadata", {{"uid", current->meta().uid}}},
                        {"spec", {{"replicas", scale.replicas}}}};
    auto written = client_.patch(*type, key, kube::PatchType::MergePatch, patch, context.stop);
    if (!written) {
        return fail(scale.kind + " \"" + scale.name + "\"", written.error(), applied);
    }
    applied.written.push_back(*written);
    context.wrote(Observer::scope(*type, key.namespace_), (*written)->meta().resourceVersion);
    base::logInfo("scaled", {{"kind", type->kind},
                             {"object", key.str()},
                             {"replicas", std::to_string(scale.replicas)}});
    return true;
}

}  // namespace reconcile
