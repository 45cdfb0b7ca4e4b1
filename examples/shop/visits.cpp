#include "shop/visits.h"

#include <algorithm>
#include <ctime>
#include <format>
#include <random>

namespace shop {
namespace {

constexpr const char* kSessionSeconds = "1800";
constexpr int64_t kActiveMinutes = 5;

// A HyperLogLog for each minute, so that the memory does not grow with the number of users.
std::string activeIn(int64_t minutesAgo) {
    return "active:" + std::to_string(std::time(nullptr) / 60 - minutesAgo);
}

std::string about(const std::string& session) {
    return "session:" + session;
}

std::string podsOf(const std::string& session) {
    return about(session) + ":pods";
}

std::string ordersOf(const std::string& session) {
    return about(session) + ":orders";
}

}  // namespace

std::optional<Visit> Visits::enter(const std::string& session, const std::string& pod) {
    Visit visit{.session = newKey()};
    if (isKey(session)) {
        const auto known = store_.run({{"EXISTS", about(session)}});
        if (!known) {
            return std::nullopt;
        }
        if (known->front().number == 1) {
            visit.session = session;
        }
    }
    const std::string& id = visit.session;
    const auto active = activeIn(0);
    const auto replies = store_.run({{"INCR", about(id)},
                                     {"SADD", podsOf(id), pod},
                                     {"SMEMBERS", podsOf(id)},
                                     {"LRANGE", ordersOf(id), "0", "4"},
                                     {"EXPIRE", about(id), kSessionSeconds},
                                     {"EXPIRE", podsOf(id), kSessionSeconds},
                                     {"EXPIRE", ordersOf(id), kSessionSeconds},
                                     {"PFADD", active, id},
                                     {"EXPIRE", active, std::to_string(kActiveMinutes * 60)}});
    if (!replies) {
        return std::nullopt;
    }
    visit.count = (*replies)[0].number;
    visit.pods = (*replies)[2].items;
    visit.orders = (*replies)[3].items;
    std::sort(visit.pods.begin(), visit.pods.end());
    return visit;
}

void Visits::remember(const std::string& session, const std::string& order) {
    if (isKey(session)) {
        store_.run({{"LREM", ordersOf(session), "0", order},
                    {"LPUSH", ordersOf(session), order},
                    {"LTRIM", ordersOf(session), "0", "4"},
                    {"EXPIRE", ordersOf(session), kSessionSeconds}});
    }
}

std::optional<int64_t> Visits::active() {
    Redis::Command count{"PFCOUNT"};
    for (int64_t minutesAgo = 0; minutesAgo < kActiveMinutes; ++minutesAgo) {
        count.push_back(activeIn(minutesAgo));
    }
    const auto replies = store_.run({count});
    return replies ? std::optional(replies->front().number) : std::nullopt;
}

std::string newKey() {
    std::random_device random;  // the kernel's
    return std::format("{:08x}{:08x}{:08x}{:08x}", random(), random(), random(), random());
}

bool isKey(std::string_view text) {
    const auto fits = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               c == '-';
    };
    return text.size() >= 8 && text.size() <= 64 && std::all_of(text.begin(), text.end(), fits);
}

}  // namespace shop
