#include "api/uploads.h"

#include <algorithm>

#include "api/pattern.h"
#include "api/scalable_app.h"

namespace api {
namespace {

void readExternalBucket(Fields& from, Uploads& out) {
    from.require("secretName", "name the Secret with the bucket's address and keys");
    readSecretName(from, "secretName", out.externalSecretName,
                   "Secret with the keys `endpoint`, `name`, `region`, `access-key-id`, "
                   "`secret-access-key` and `url`.");
}

void readOwnBucket(Fields& from, Uploads& out) {
    from[frozen(restarting(kBucketPods))].text(
        "path", out.path, {1, 64},
        "Path under which the load balancer serves the bucket. Without the `/`, it is the "
        "bucket's name. Changing it keeps the files.");
    requirePattern(from, "path", out.path, "^/[a-z0-9][-a-z0-9]+[a-z0-9]$",
                   "must be '/' and a bucket name of 3 to 63 lower-case letters, digits or '-', "
                   "such as /uploads");
    // The prefixes go into the bucket's access policy, which is stored in an extended attribute. At
    // most 16 prefixes of 64 characters keep the policy within ext4's limit of 4 KiB.
    from[frozen(restarting(kBucketPods))].texts(
        "publicPrefixes", out.publicPrefixes, 16, 64,
        "Folders, such as `media/`, whose files anyone may read. They cannot be listed.");
    from.different("publicPrefixes", out.publicPrefixes);
    requirePatternOfItems(from, "publicPrefixes", out.publicPrefixes,
                          "^([A-Za-z0-9_][-A-Za-z0-9_.]*/)+$",
                          "must be folders such as media/, without a leading '/' or a '*'");
    from[kImmediate].boolean(
        "publicEndpoint", out.publicEndpoint,
        "Sets BUCKET_ENDPOINT to the public URL. Use it if the application signs links "
        "with its only S3 client.");
    from.rule(out.isOwn() || from.find("publicPrefixes") == nullptr,
              "remove `publicPrefixes`: an `external` bucket has its provider's policy",
              {"!has(self.external) || !has(self.publicPrefixes)"});
    readStorage(from[kImmediate], out.storage, "The PVC with the files.");
    readResources(from[frozen(restarting(kBucketPods))], out.resources,
                  "Resources of the bucket's pod.");
    readOverrides(from[frozen(restarting(kBucketPods))], out.overrides,
                  "Further settings of the bucket's pod.");
}

// Whether a CDN rule caches the bucket's `path` or something below it. A broader rule such as `/*`
// does not count, because the nginx edges do not apply such a rule to the bucket.
bool cachesBelow(const CdnPath& rule, const std::string& path) {
    return rule.isCached() && (rule.match == path || rule.match.starts_with(path + "/") ||
                               rule.match.starts_with(path + "*"));
}

}  // namespace

void readUploads(Fields& spec, std::optional<Uploads>& out) {
    spec.object(
        "bucket", out,
        "An S3 bucket for the application's files. Unless it is `external`, the operator runs it "
        "in one pod on a PVC.",
        [&](Fields& from, Uploads& bucket) {
            from[kImmediate].object(
                "external",
                "Binds an existing bucket instead. `path`, `publicEndpoint` and `storage` then "
                "have no effect.",
                [&](Fields& external) { readExternalBucket(external, bucket); });
            readOwnBucket(from, bucket);
            from.rule(bucket.isOwn() ||
                          (from.find("resources") == nullptr && from.find("overrides") == nullptr),
                      "an `external` bucket has no pod: remove `resources` and `overrides`",
                      {"!has(self.external) || !(has(self.resources) || has(self.overrides))"});
        });
}

void checkUploads(Fields& spec, const ScalableApp& app) {
    const bool own = app.bucket && app.bucket->isOwn();
    spec.rule(!own || !app.geo || app.geo->regions.size() < 2,
              "a second entry in `geo.regions` needs `bucket.external`: the operator's bucket is "
              "not copied to the other region",
              {"!has(self.bucket) || has(self.bucket.external) || !has(self.geo) || "
               "!has(self.geo.regions) || size(self.geo.regions) < 2"});
    spec.rule(!own || !app.cdn || !app.bucket->publicPrefixes.empty() ||
                  std::ranges::none_of(
                      app.cdn->paths,
                      [&](const CdnPath& rule) { return cachesBelow(rule, app.bucket->path); }),
              "`cdn.paths` may not cache `bucket.path`, because its files are private: remove that "
              "rule, or set `bucket.publicPrefixes`",
              {"!has(self.bucket) || has(self.bucket.external) || !has(self.cdn) || "
               "(has(self.bucket.publicPrefixes) && size(self.bucket.publicPrefixes) > 0) || "
               "!self.cdn.paths.exists(one, (!has(one.ttlSeconds) || one.ttlSeconds > 0) && "
               "(one.match == self.bucket.path || "
               "one.match.startsWith(self.bucket.path + '/') || "
               "one.match.startsWith(self.bucket.path + '*')))"});
    spec.rule(!own || !(app.loadBalancer.healthPath + "/").starts_with(app.bucket->path + "/"),
              "`loadBalancer.healthPath` may not be under `bucket.path`: change one of them",
              {"!has(self.bucket) || has(self.bucket.external) || !has(self.loadBalancer) || "
               "!has(self.loadBalancer.healthPath) || !(self.loadBalancer.healthPath + "
               "'/').startsWith(self.bucket.path + '/')"});
}

}  // namespace api
