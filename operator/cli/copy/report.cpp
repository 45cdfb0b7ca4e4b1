#include "cli/copy/report.h"

#include <format>

#include "base/text.h"
#include "cli/common/table.h"

namespace cli::copying {
namespace {

using base::Json;
using base::textAt;

std::string listUnder(const char* title, const Json& items, const std::string& margin) {
    std::string out = items.empty() ? "" : margin + title + "\n";
    for (const auto& item : items) {
        out += margin + "  - " + base::oneLine(textAt(item, "")) + "\n";
    }
    return out;
}

std::string heldFor(const Json& lock) {
    const auto milliseconds = base::intAt(lock, "/milliseconds").value_or(0);
    return milliseconds < 1000 ? std::format("{} ms", milliseconds)
                               : std::format("{:.1f} s", static_cast<double>(milliseconds) / 1000);
}

std::string tableOf(const Json& lock) {
    const auto database = textAt(lock, "/database");
    return base::oneLine((database == "app" ? "" : database + ": ") + textAt(lock, "/table"));
}

std::string migrationText(const Json& migration) {
    constexpr size_t kMostRows = 20;
    std::string out = "The migration of " + textAt(migration, "/image") +
                      (base::boolAt(migration, "/succeeded") == true ? " succeeded" : " failed");
    if (const auto seconds = base::intAt(migration, "/seconds")) {
        out += *seconds == 0 ? " within a second" : " after " + std::to_string(*seconds) + " s";
    }
    const auto& locks = base::arrayAt(migration, "/locks");
    if (!migration.contains("locks")) {
        out += ".\n";
    } else if (locks.empty()) {
        out += ", and was not seen to lock an existing table.\n";
    } else {
        std::vector<std::vector<std::string>> rows{{"TABLE", "LOCK", "HELD", "BLOCKS"}};
        for (size_t i = 0; i < std::min(locks.size(), kMostRows); ++i) {
            rows.push_back({tableOf(locks[i]), base::oneLine(textAt(locks[i], "/mode")),
                            heldFor(locks[i]), base::oneLine(textAt(locks[i], "/blocks"))});
        }
        out += ", with these locks:\n" + alignedTable(rows);
    }
    if (locks.size() > kMostRows) {
        out += "  and " + std::to_string(locks.size() - kMostRows) + " more, which -o json lists\n";
    }
    return out + listUnder("Not measured:", base::arrayAt(migration, "/gaps"), "");
}

std::string maskText(const Json& tables) {
    std::vector<std::vector<std::string>> rows{{"TABLE", "CHANGED", "OF"}};
    for (const auto& table : tables) {
        if (const auto changed = base::intAt(table, "/changed").value_or(0); changed > 0) {
            rows.push_back({tableOf(table), std::to_string(changed),
                            std::to_string(base::intAt(table, "/rows").value_or(0))});
        }
    }
    if (rows.size() == 1) {
        return "The mask changed no row.\n";
    }
    return "The mask changed or removed rows in " + std::to_string(rows.size() - 1) + " of " +
           std::to_string(tables.size()) + " tables with data:\n" + alignedTable(rows);
}

std::string dataText(const Json& report) {
    std::string out;
    if (const auto backup = base::stringAt(report, "/data/backup")) {
        out = "Data: the backup " + base::oneLine(*backup);
        if (const auto time = base::stringAt(report, "/data/lastTransactionAt")) {
            out += ", up to " + base::oneLine(*time);
        }
        if (const auto size = base::intAt(report, "/data/sizeMiB")) {
            out += ", " + std::to_string(*size) + " MiB";
        }
        out += base::boolAt(report, "/masked") == true ? ", masked.\n" : ", not masked.\n";
    }
    return out;
}

}  // namespace

std::string commentsOn(const Draft& draft, const api::ScalableApp& source, const Flags& flags) {
    std::string out = "# A copy of " + source.namespace_ + "/" + source.name +
                      " at its smallest, with passwords of its own.\n" +
                      listUnder("Left out:", draft.leftOut, "# ") +
                      listUnder("Note:", draft.notes, "# ");
    if (base::boolAt(draft.manifest, "/spec/copy/streamed") == true) {
        out += "# Apply this manifest, and then give it its data:\n#   kubectl scalableapp copy " +
               source.name + " -n " + source.namespace_ + " --name " + flags.name +
               " --to-namespace " + base::oneLine(namespaceOfCopy(source, flags)) +
               (flags.time.empty() ? "" : " --time '" + base::oneLine(flags.time) + "'") +
               " --load\n";
    }
    return out;
}

std::string reportText(const Json& report) {
    std::string out = listUnder("Left out:", base::arrayAt(report, "/leftOut"), "") +
                      listUnder("Note:", base::arrayAt(report, "/notes"), "") + dataText(report);
    if (base::viewAt(report, "/isolation") == "Enforced") {
        out += "Its programs reach only its own pods and DNS: the cluster enforces that.\n";
    }
    if (const auto* tables = base::at(report, "/mask/tables")) {
        out += maskText(*tables);
    }
    if (const auto* migration = base::at(report, "/migration")) {
        out += migrationText(*migration);
    }
    if (base::boolAt(report, "/ready") == true) {
        const auto expiry = base::stringAt(report, "/expiresAt");
        out += textAt(report, "/namespace") + "/" + textAt(report, "/name") + " is Ready after " +
               std::to_string(base::intAt(report, "/seconds").value_or(0)) + " s" +
               (expiry ? ", and expires at " + *expiry : "") + ".\n";
    }
    return out;
}

std::string lockProblem(const Json& report, double mostSeconds) {
    if (!base::arrayAt(report, "/migration/gaps").empty()) {
        return "--max-lock-seconds cannot be checked: " + textAt(report, "/migration/gaps/0");
    }
    for (const auto& lock : base::arrayAt(report, "/migration/locks")) {
        const auto blocks = textAt(lock, "/blocks");
        if (blocks.ends_with("writes") &&
            static_cast<double>(base::intAt(lock, "/milliseconds").value_or(0)) >
                mostSeconds * 1000) {
            return "the migration blocked " + blocks + " of " + tableOf(lock) + " for " +
                   heldFor(lock) + ": make that step shorter, or raise --max-lock-seconds";
        }
    }
    return "";
}

}  // namespace cli::copying
