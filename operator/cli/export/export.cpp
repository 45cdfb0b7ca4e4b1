#include "cli/export/export.h"

#include <strings.h>

#include <algorithm>

#include "base/text.h"
#include "cli/common/yaml.h"
#include "plan/common/plain_headers.h"
#include "plan/common/served_bucket.h"

namespace cli {
namespace {

using api::CdnProviderType;
using base::Json;

std::string withComments(const std::vector<Json>& documents) {
    std::string out;
    for (size_t i = 0; i < documents.size(); ++i) {
        bool map = documents[i].contains("pathMatchers");
        out += std::string(i == 0 ? "" : "---\n") + "# gcloud compute " +
               (map ? "url-maps" : "backend-services") + " import " +
               documents[i].value("name", "") + " --global --source=FILE\n" + toYaml(documents[i]);
    }
    return out;
}

std::string jsonText(const Json& document) {
    return base::dumpJsonPretty(document) + "\n";
}

// The first path that matches counts, so no broader rule can cache a signed response.
api::ScalableApp withBucketPassed(api::ScalableApp app) {
    if (const auto path = plan::servedBucketPath(app); !path.empty()) {
        for (const auto& match : {path + "/*", path}) {
            api::CdnPath passed;
            passed.match = match;
            passed.negativeTTLSeconds = 0;
            app.cdn->paths.insert(app.cdn->paths.begin(), std::move(passed));
        }
    }
    return app;
}

}  // namespace

std::vector<std::string> applying(std::initializer_list<std::pair<bool, const char*>> notes) {
    std::vector<std::string> out;
    for (const auto& [applies, text] : notes) {
        if (applies) {
            out.emplace_back(text);
        }
    }
    return out;
}

bool anyKept(const api::Cdn& cdn, const std::function<bool(const api::CdnPath&)>& test) {
    return std::any_of(cdn.paths.begin(), cdn.paths.end(),
                       [&](const api::CdnPath& path) { return path.isCached() && test(path); });
}

bool anyKeyHas(const api::Cdn& cdn, const std::string& header) {
    return anyKept(cdn, [&](const api::CdnPath& path) { return path.cacheKey.hasHeader(header); });
}

Json headersBut(const api::CacheKey& key, std::initializer_list<const char*> others) {
    auto out = Json::array();
    for (const auto& header : key.headers) {
        if (std::none_of(others.begin(), others.end(), [&](const char* other) {
                return strcasecmp(header.c_str(), other) == 0;
            })) {
            out.push_back(header);
        }
    }
    return out;
}

std::set<std::string> sharedRequestHeaders(const api::CacheKey& key,
                                           std::initializer_list<const char*> ofProvider) {
    std::set<std::string> out{"host", "if-modified-since", "if-none-match", "if-range", "origin",
                              "range"};
    out.insert(std::begin(plan::kPlainHeaders), std::end(plan::kPlainHeaders));
    out.insert(ofProvider.begin(), ofProvider.end());
    for (const auto& header : key.headers) {
        out.insert(base::lowerCase(header));
    }
    return out;
}

bool keptForAll(const api::CdnPath& path) {
    return path.isCached() && !path.cacheKey.hasHeader("Cookie");
}

bool hasBypassCookies(const api::CdnPath& path) {
    return !path.bypassCookies.empty();
}

bool keptWithoutCookieRules(const api::CdnPath& path) {
    return keptForAll(path) && !hasBypassCookies(path);
}

Export exportCdn(const api::ScalableApp& given, const api::CdnProvider& provider,
                 const ExportNames& names) {
    const auto app = withBucketPassed(given);
    const auto& cdn = *app.cdn;
    Export out;
    switch (provider.type) {
        case CdnProviderType::CloudFront:
            out = Export{
                .text = jsonText(cloudFrontConfig(app, names)),
                .howTo = "aws cloudfront create-distribution --distribution-config file://FILE",
                .notes = cloudFrontNotes(cdn)};
            break;
        case CdnProviderType::Cloudflare:
            out = Export{.text = jsonText(cloudflareRules(app, names)),
                         .howTo =
                             "PUT /zones/ZONE/rulesets/phases/http_request_cache_settings/"
                             "entrypoint, with the zone's other cache rules added; then what "
                             "--answers prints",
                         .notes = cloudflareNotes(cdn)};
            break;
        case CdnProviderType::Fastly:
            out = Export{.text = fastlyVcl(app, names),
                         .howTo =
                             "fastly vcl custom create --name=main --main --version=latest "
                             "--autoclone --content=FILE",
                         .notes = fastlyNotes(cdn)};
            break;
        case CdnProviderType::GoogleCloud:
            out = Export{.text = withComments(googleCloudConfig(app, names)),
                         .howTo = "the command above each document",
                         .notes = googleCloudNotes(cdn)};
            break;
    }
    if (!plan::servedBucketPath(app).empty()) {
        out.notes.emplace_back(
            "bucket.path: the provider limits the size and the duration of a request; upload large "
            "files in parts");
    }
    if (!cdn.purgeToken.empty() || provider.type != CdnProviderType::Fastly) {
        out.notes.emplace_back("purge: after a rollout, invalidate with the provider's own tool");
    }
    return out;
}

std::optional<Export> exportAnswers(const api::ScalableApp& app, const api::CdnProvider& provider,
                                    const ExportNames& names) {
    if (provider.type != CdnProviderType::Cloudflare) {
        return std::nullopt;
    }
    return Export{.text = jsonText(cloudflareAnswerRules(withBucketPassed(app), names)),
                  .howTo =
                      "PUT /zones/ZONE/rulesets/phases/http_response_cache_settings/"
                      "entrypoint, with the zone's other cache response rules added",
                  .notes = {}};
}

}  // namespace cli
