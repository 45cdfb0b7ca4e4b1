#include "cli/database/shards_view.h"

#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <format>

#include "base/decimal.h"
#include "base/text.h"
#include "cli/common/table.h"
#include "plan/database/sharding/map.h"
#include "plan/database/sharding/pools.h"
#include "plan/database/sharding/progress.h"
#include "plan/pooler/binding.h"

namespace cli {
namespace {

// A shard is hot if it has at least kHotFactor times the other shards' average transactions per
// second, and at least kLeastHotRate.
constexpr int64_t kHotFactor = 3;
constexpr int64_t kLeastHotRate = 20;

bool isUuid(const std::string& key) {
    constexpr std::string_view kForm = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
    return std::ranges::equal(key, kForm, [](unsigned char c, char form) {
        return form == '-' ? c == '-' : std::isxdigit(c) != 0;
    });
}

int64_t hashOfText(const std::string& text) {
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    EVP_Digest(text.data(), text.size(), digest.data(), nullptr, EVP_md5(), nullptr);
    int64_t out = 0;
    for (size_t i = 0; i < 4; ++i) {
        out = out * 256 + digest.at(i);
    }
    return out;
}

std::string numberOrDash(std::optional<int64_t> value, const char* unit = "") {
    return value ? std::to_string(*value) + unit : "-";
}

std::string moveOf(const api::ScalableApp& app, const plan::Shard& shard, int64_t target) {
    if (const auto& move = *app.status.sharding->move; move.name == shard.name) {
        return std::format("to cluster {}: {}", move.to, api::word(move.step));
    }
    return shard.needsMoveTo(target) ? "to cluster " + std::to_string(target) : "";
}

std::string isolationOf(const api::Sharding& sharding, const std::string& hot) {
    const auto placement = isolatingPlacement(sharding, hot);
    if (!placement) {
        return "\n" + hot +
               " is hot, and no further cluster can help: raise `database.resources`\n";
    }
    std::string out = "\n" + hot +
                      " is hot. For a cluster of its own, set in `database.sharding`:\n" +
                      "  clusters: " + std::to_string(sharding.clusters + 1) + "\n  placement:\n";
    for (const auto& pin : *placement) {
        out += "    - {shard: " + numberOrDash(base::intAt(pin, "/shard")) +
               ", cluster: " + numberOrDash(base::intAt(pin, "/cluster")) +
               (pin.contains("dedicated") ? ", dedicated: true}\n" : "}\n");
    }
    return out;
}

std::string cellOf(const base::Json& value) {
    return value.is_string() ? base::oneLine(value.get<std::string>()) : "";
}

}  // namespace

KeyPlace shardOfKey(const std::string& key, KeyType type, int64_t shards) {
    if (const auto number = base::wholeNumber(key); type == KeyType::Guess && number) {
        return {.shard = (*number % shards + shards) % shards, .type = "integer"};
    }
    if (type == KeyType::Guess && isUuid(key)) {
        return {.shard = hashOfText(base::lowerCase(key)) % shards, .type = "uuid"};
    }
    return {.shard = hashOfText(key) % shards, .type = "text"};
}

std::string hotShard(const api::ScalableApp& app) {
    auto map = app.status.sharding->shards;
    std::erase_if(map, [](const plan::Shard& one) {
        return !plan::isShard(one.name) || !one.transactionsPerSecond;
    });
    if (map.size() < 2) {
        return "";
    }
    const auto& busiest = *std::ranges::max_element(map, {}, &plan::Shard::transactionsPerSecond);
    const int64_t most = busiest.transactionsPerSecond.value_or(0);
    int64_t others = -most;
    for (const auto& one : map) {
        others += one.transactionsPerSecond.value_or(0);
    }
    return most >= kLeastHotRate && most * (std::ssize(map) - 1) >= kHotFactor * others
               ? busiest.name
               : "";
}

std::optional<base::Json> isolatingPlacement(const api::Sharding& sharding,
                                             const std::string& hot) {
    if (sharding.clusters >= std::min(api::kMostClusters, sharding.logicalShards)) {
        return std::nullopt;
    }
    auto out = base::Json::array();
    for (const auto& pin : sharding.placement) {
        if (plan::shardName(pin.shard) != hot) {
            out.push_back({{"shard", pin.shard}, {"cluster", pin.cluster}});
            if (pin.dedicated) {
                out.back()["dedicated"] = true;
            }
        } else if (pin.dedicated) {
            return std::nullopt;
        }
    }
    out.push_back({{"shard", base::leadingNumber(hot.substr(hot.find('_') + 1)).value_or(0)},
                   {"cluster", sharding.clusters},
                   {"dedicated", true}});
    return out;
}

std::string shardsText(const api::ScalableApp& app) {
    const auto& map = app.status.sharding->shards;
    auto targets = plan::targetsOf(*app.database, map);
    std::vector<std::vector<std::string>> rows{
        {"SHARD", "CLUSTER", "SIZE", "TRANSACTIONS/S", "MOVES", "NEXT MOVE"}};
    for (const auto& one : map) {
        rows.push_back({one.name, numberOrDash(one.cluster) + (one.inApp ? " (in app)" : ""),
                        numberOrDash(one.sizeMiB, " MiB"), numberOrDash(one.transactionsPerSecond),
                        plan::isShard(one.name) ? std::to_string(one.moves) : "-",
                        moveOf(app, one, targets[one.name])});
    }
    std::string out = std::format("{}: {}\n", app.name, app.status.sharding->summary);
    if (const auto* placed = api::findCondition(app.status.conditions, plan::kPlacedCondition)) {
        out += placed->reason + ": " + base::oneLine(placed->message) + "\n";
    }
    out += "Pools: " + plan::poolsText(plan::shardPools(*app.database, map)) + "\n";
    out += "\n" + alignedTable(rows);
    const auto hot = hotShard(app);
    return hot.empty() ? out : out + isolationOf(*app.database->sharding, hot);
}

std::vector<Change> shardMoves(const api::ScalableApp& app) {
    const auto& map = app.status.sharding->shards;
    auto targets = plan::targetsOf(*app.database, map);
    std::vector<Change> out;
    int64_t totalMiB = 0;
    auto add = [&](const char* kind, const std::string& name, std::string effect) {
        out.push_back({.action = Action::Change,
                       .kind = kind,
                       .name = name,
                       .fields = {},
                       .effect = std::move(effect)});
    };
    for (const auto& one : map) {
        if (one.needsMoveTo(targets[one.name])) {
            totalMiB += one.sizeMiB.value_or(0);
            add("Shard", one.name,
                "moves " + (one.sizeMiB ? std::to_string(*one.sizeMiB) + " MiB " : "") + "from " +
                    (one.inApp ? "`app`" : "cluster " + numberOrDash(one.cluster)) +
                    " to cluster " + std::to_string(targets[one.name]) +
                    (one.inApp ? ", after `shards split`" : ""));
        }
    }
    if (!out.empty()) {
        add("Shards", app.name,
            std::to_string(out.size()) + " of " + std::to_string(map.size()) + " move, about " +
                std::to_string(totalMiB) + " MiB in all");
    }
    return out;
}

std::string driverCaution(const api::ScalableApp& app) {
    if (app.status.pooler->bound == true && app.status.pooler->mode == api::PoolMode::Transaction) {
        return "";
    }
    return std::string("Shards are reached through a pooler, where ") + plan::kDriverSettings +
           ".\n";
}

std::string checkText(const base::Json& answer) {
    std::string out;
    const bool isSplit = base::boolAt(answer, "/isSplit") == true;
    for (const auto& [field, before, after] :
         {std::array{"/objections", "To change before the split:\n", "To change:\n"},
          std::array{"/statements", "Statements that would fail after the split:\n",
                     "Statements that fail:\n"},
          std::array{"/unchecked", "Not checked:\n", "Not checked:\n"},
          std::array{"/warnings", "After the split:\n", "Keep in mind:\n"}}) {
        const auto* title = isSplit ? after : before;
        const auto& lines = base::arrayAt(answer, field);
        out += lines.empty() ? "" : title;
        for (const auto& line : lines) {
            out += "  - " + cellOf(line) + "\n";
        }
    }
    if (!base::viewAt(answer, "/estimate").empty()) {
        out += cellOf(answer.at("estimate")) + "\n";
    }
    return out;
}

std::string queryText(const base::Json& answer) {
    std::vector<std::vector<std::string>> rows;
    for (const auto& result : base::arrayAt(answer, "/results")) {
        if (rows.empty() && result.contains("columns")) {
            rows.push_back({"DATABASE"});
            std::ranges::transform(result.at("columns"), std::back_inserter(rows.back()), cellOf);
        }
        for (const auto& row : base::arrayAt(result, "/rows")) {
            rows.push_back({base::textAt(result, "/database")});
            std::ranges::transform(row, std::back_inserter(rows.back()), cellOf);
            rows.back().resize(rows.front().size());
        }
    }
    return rows.empty() ? "" : alignedTable(rows);
}

}  // namespace cli
