#include "cli/common/addresses.h"

#include <algorithm>
#include <initializer_list>

#include "base/text.h"

namespace cli {
namespace {

constexpr std::string_view kHostCharacters = ".-_abcdefghijklmnopqrstuvwxyz0123456789";
constexpr std::string_view kHostStarts = kHostCharacters.substr(1);
constexpr std::string_view kAuthorityEnds = "/?# \t\n\"'";

bool endsWithAnyOf(std::string_view text, std::initializer_list<std::string_view> endings) {
    return std::ranges::any_of(endings, [&](std::string_view one) { return text.ends_with(one); });
}

// Whether a setting's name suggests a host. "master" counts, because the master name that Redis
// Sentinel clients are given is also the name of a Service.
bool isNameOfHostSetting(std::string_view name) {
    name.remove_suffix(name.ends_with('s') ? 1 : 0);
    return endsWithAnyOf(name, {"host", "hostname", "addr", "addres", "addresse", "server", "url",
                                "uri", "endpoint", "upstream", "master", "master_name"}) &&
           !endsWithAnyOf(name, {"vhost", "virtual_host", "virtualhost"});
}

enum class NameUse { Host, Other, Unknown };

// Decides whether a name is used as a host, from the text before and after it and from the name of
// the variable that contains it. All arguments are in lower case.
NameUse useBetween(std::string_view before, std::string_view after, std::string_view variable) {
    const auto start = before.find_last_of(kAuthorityEnds);
    if (start != std::string_view::npos && before.substr(0, start + 1).ends_with("//")) {
        const auto rest = after.substr(0, after.find_first_of(kAuthorityEnds));
        if (rest.contains('@') || endsWithAnyOf(before, {"s3://", "gs://"})) {
            return NameUse::Other;
        }
        if (endsWithAnyOf(before, {"/", "@", ","})) {
            return NameUse::Host;
        }
    }
    if (before.ends_with('/') || after.starts_with('@') ||
        (before.ends_with('@') && !after.starts_with(':'))) {
        return NameUse::Other;
    }
    const auto setting = before.ends_with('=') ? before.substr(0, before.size() - 1) : variable;
    return isNameOfHostSetting(setting) ? NameUse::Host : NameUse::Unknown;
}

std::string_view portAtStartOf(std::string_view text) {
    return text.starts_with(':') ? text.substr(1, text.find_first_not_of("0123456789", 1) - 1)
                                 : std::string_view();
}

bool isLiteralPassword(std::string_view text) {
    text.remove_prefix(text.starts_with('"') || text.starts_with('\'') ? 1 : 0);
    return !text.empty() && text.find_first_of(";& \"'") != 0 && !text.starts_with("$(") &&
           !text.starts_with("${");
}

}  // namespace

Addresses::Addresses(const api::ScalableApp& source, NewAddress target,
                     std::set<std::string> services)
    : source_(source), target_(std::move(target)), services_(std::move(services)) {}

// Translates a host name of the source application to the target's, such as "shop-pg-rw" to
// "pr-12-pg-rw". Returns "" unless `name` addresses one of the source's Services or their pods.
std::string Addresses::ofService(const std::string& name, bool isHost,
                                 std::string_view port) const {
    const auto first = name.substr(0, name.find('.'));
    const auto rest = name.substr(first.size());
    if (!first.starts_with(source_.name)) {
        return "";
    }
    const auto own = target_.name + first.substr(source_.name.size());
    if (!services_.contains(first)) {
        const bool isPod = rest.starts_with("." + first.substr(0, first.rfind('-')));
        const auto service = isPod ? ofService(rest.substr(1), isHost, port) : "";
        return service.empty() ? "" : own + "." + service;
    }
    const auto space = "." + source_.namespace_;
    const bool isComplete = (rest + ".").starts_with(space + ".svc.");
    // Text that starts with a Service's name need not be a host: "shop:2" may be an image, and
    // "shop.production" a module. So a name without ".svc" needs more evidence, such as a port.
    const bool looksLikeHost =
        first == source_.name
            ? port == "80"
            : !port.empty() || rest == space || endsWithAnyOf(first, {"-rw", "-ro", "-pooler"});
    if (!isComplete && !((isHost || looksLikeHost) && (rest.empty() || rest == space))) {
        return "";
    }
    return rest.empty() ? own : own + "." + target_.namespace_ + rest.substr(space.size());
}

std::string Addresses::rewritten(const std::string& text, const std::string& variable) const {
    const auto lower = base::lowerCase(text);
    const auto setting = base::lowerCase(variable);
    const std::string_view view = lower;
    const auto& balancer = source_.loadBalancer;
    std::string out;
    size_t copied = 0;
    size_t end = 0;
    for (size_t at = view.find_first_of(kHostStarts); at != std::string_view::npos;
         at = view.find_first_of(kHostStarts, end)) {
        end = std::min(view.find_first_not_of(kHostCharacters, at), view.size());
        const auto name = lower.substr(at, end - at);
        const auto use = useBetween(view.substr(0, at), view.substr(end), setting);
        const bool isPublic = name == balancer.host || std::ranges::count(balancer.hosts, name) > 0;
        const auto own =
            isPublic ? target_.host
                     : ofService(name, use == NameUse::Host, portAtStartOf(view.substr(end)));
        if (use != NameUse::Other && !own.empty()) {
            out.append(text, copied, at - copied).append(own);
            copied = end;
        }
    }
    return out + text.substr(copied);
}

bool containsPassword(const std::string& text) {
    constexpr auto kNowhere = std::string_view::npos;
    const auto lower = base::lowerCase(text);
    const std::string_view view = lower;
    for (size_t at = view.find("://"); at != kNowhere; at = view.find("://", at + 1)) {
        const auto rest = view.substr(at + 3);
        const auto authority = rest.substr(0, rest.find('/'));
        const auto login = authority.substr(0, authority.rfind('@'));
        const auto colon = login.find(':');
        if (login != authority && colon != kNowhere && isLiteralPassword(login.substr(colon + 1))) {
            return true;
        }
    }
    for (size_t at = view.find('='); at != kNowhere; at = view.find('=', at + 1)) {
        if (endsWithAnyOf(view.substr(0, at),
                          {"password", "passwd", "pwd", "accountkey", "sharedaccesskey"}) &&
            isLiteralPassword(view.substr(at + 1))) {
            return true;
        }
    }
    return false;
}

}  // namespace cli
