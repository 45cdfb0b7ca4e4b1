// An application's edge as configuration of commercial CDNs, and as DNS records: text that a person
// reviews and applies with the provider's own tool. Nothing is sent anywhere.
//
//   cli::Export made = cli::exportCdn(app, provider, {.host = "shop.example", ...});
//   std::cout << made.text;                       // for `made.howTo`
//   for (const auto& note : made.notes) { ... }   // what the provider cannot express
//
// Decisions:
// - The first path that matches counts, as on our own edges, whatever order the provider has.
// - A stored response was fetched without credentials. CloudFront and Fastly withhold other headers
//   from the origin, and Cloudflare stores no response to a request that had any. Google Cloud can do
//   neither, so it stores only what the origin declares shared. A path whose key a provider cannot
//   make goes through whole.
// - A clause without a counterpart is named, never dropped in silence.
// Thread safety: pure functions.
#pragma once

#include <functional>
#include <initializer_list>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"

namespace cli {

struct ExportNames {
    std::string host;    // that visitors ask for
    std::string origin;  // where the provider finds this application
    std::string target;  // of the region's DNS record: an address or a host name; may be empty
    std::string healthCheck = {};  // of that record in Route 53; may be empty
};

struct Export {
    std::string text;
    std::string howTo;  // the command that takes it
    std::vector<std::string> notes;
};

Export exportCdn(const api::ScalableApp& given, const api::CdnProvider& provider,
                 const ExportNames& names);
// What a provider has in a second document: how long which answers are kept. None: it has one only.
std::optional<Export> exportAnswers(const api::ScalableApp& app, const api::CdnProvider& provider,
                                    const ExportNames& names);

// By provider: its configuration, and what it cannot express of ours.
base::Json cloudFrontConfig(const api::ScalableApp& app, const ExportNames& names);
std::vector<std::string> cloudFrontNotes(const api::Cdn& cdn);
base::Json cloudflareRules(const api::ScalableApp& app, const ExportNames& names);
base::Json cloudflareAnswerRules(const api::ScalableApp& app, const ExportNames& names);
std::vector<std::string> cloudflareNotes(const api::Cdn& cdn);
std::string fastlyVcl(const api::ScalableApp& app, const ExportNames& names);
std::vector<std::string> fastlyNotes(const api::Cdn& cdn);
std::vector<base::Json> googleCloudConfig(const api::ScalableApp& app, const ExportNames& names);
std::vector<std::string> googleCloudNotes(const api::Cdn& cdn);

// Of these notes, those that apply.
std::vector<std::string> applying(std::initializer_list<std::pair<bool, const char*>> notes);
// Whether the test holds for one of the paths that keep answers.
bool anyKept(const api::Cdn& cdn, const std::function<bool(const api::CdnPath&)>& test);
bool anyKeyHas(const api::Cdn& cdn, const std::string& header);
// Those of the key, but for some that the provider treats in its own way; in any letter case.
base::Json headersBut(const api::CacheKey& key, std::initializer_list<const char*> others);
// Returns the headers that a request may have if its response is stored: those of our edges, of the
// key and of the provider, in lower case.
std::set<std::string> sharedRequestHeaders(const api::CacheKey& key,
                                           std::initializer_list<const char*> ofProvider);
// Kept by a provider that cannot keep answers apart by cookie, which is all but Fastly: Cloudflare
// and Google Cloud know cookies by name, and CloudFront gives those that an answer sets to others.
bool keptForAll(const api::CdnPath& path);
bool hasBypassCookies(const api::CdnPath& path);
// For providers that cannot bypass their cache by a cookie.
bool keptWithoutCookieRules(const api::CdnPath& path);

// What several of them lack.
inline constexpr const char* kNoBypassByCookie =
    "bypassCookies: no rule can depend on a cookie, so such a path bypasses the cache for all";
inline constexpr const char* kNoKeyOfCookies =
    "cacheKey Cookie: responses cannot be cached by it, so such a path bypasses the cache";
inline constexpr const char* kNoKeyOfAuthorization =
    "cacheKey Authorization: requests that have it still bypass the cache";
inline constexpr const char* kOriginSeesNoCookie =
    "Cookie: does not reach the origin on cached paths, nor does an API key in another header, so "
    "even private responses are those for an anonymous client; name such a path with ttlSeconds 0";
inline constexpr const char* kOriginSeesWholeQuery =
    "cacheKey.query: the origin sees the other parameters too; a response that depends on one of "
    "them is cached for all clients";

struct DnsExport {
    base::Json object;
    std::vector<std::string> notes;
};

// A DNSEndpoint of ExternalDNS: weighted records for the providers, and this region's for the
// origin. Error: what is missing, and where it belongs.
base::Result<DnsExport> exportDns(const api::ScalableApp& app, const ExportNames& names);

}  // namespace cli
