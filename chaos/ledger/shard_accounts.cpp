#include "chaos/ledger/shard_accounts.h"

#include <algorithm>

namespace chaos::ledger {
namespace {

probe::Series seriesOfLine(const std::string& line) {
    auto series = probe::parseSeries(line + "\n");
    return series.views.empty() ? series : series.views.front().series;
}

}  // namespace

ShardAccounts::ShardAccounts(const std::vector<std::string>& names) {
    for (const auto& name : names) {
        entries_.push_back({.account = {.name = name}});
    }
}

void ShardAccounts::take(const std::string& name, const std::string& line) {
    const auto series = seriesOfLine(line);
    const std::lock_guard lock(mutex_);
    auto& entry =
        *std::ranges::find_if(entries_, [&](const Entry& one) { return one.account.name == name; });
    for (const auto& second : series.seconds) {
        entry.account.failed += second.failed();
        entry.account.longestGapMilliseconds =
            std::max(entry.account.longestGapMilliseconds, second.gapMs);
    }
    if (series.readBack) {
        entry.last = series.readBack;
        entry.account.acknowledged = series.readBack->acknowledged;
        entry.account.lost = series.readBack->lost;
    }
}

std::string ShardAccounts::added(const std::string& line, const std::string& view) {
    const std::lock_guard lock(mutex_);
    auto found = entries_.empty() ? std::nullopt : seriesOfLine(line).readBack;
    if (!found) {
        return line;
    }
    for (const auto& [account, last] : entries_) {
        if (!last) {
            found->at = {};  // no result yet: the zero time marks the totals as incomplete
            continue;
        }
        if (found->problem.empty() && !last->problem.empty()) {
            found->problem = account.name + ": " + last->problem;
        }
        found->at = std::min(found->at, last->at);
        found->acknowledged += account.acknowledged;
        found->lost += account.lost;
        found->shards.push_back(account);
    }
    return probe::writeReadBack(*found, view);
}

}  // namespace chaos::ledger
