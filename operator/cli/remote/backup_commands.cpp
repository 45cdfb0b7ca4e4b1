#include "cli/remote/backup_commands.h"

#include <array>
#include <cstdio>
#include <iostream>

#include "base/json.h"
#include "base/text.h"
#include "cli/remote/target.h"
#include "cli/table.h"
#include "plan/backup/repository.h"

namespace cli::remote {
namespace {

using base::Json;

std::string textAt(const Json& object, const char* pointer) {
    return base::oneLine(base::textAt(object, pointer));
}

std::string sizeAt(const Json& object, const char* pointer) {
    constexpr std::array kUnits{"KiB", "MiB", "GiB", "TiB"};
    double size = static_cast<double>(base::intAt(object, pointer).value_or(0)) / 1024;
    size_t unit = 0;
    for (; size >= 1024 && unit + 1 < kUnits.size(); ++unit) {
        size /= 1024;
    }
    std::array<char, 32> text{};
    std::snprintf(text.data(), text.size(), "%.1f %s", size, kUnits.at(unit));
    return text.data();
}

base::Result<Json> ask(const Target& target, const char* verb) {
    const auto& app = target.app;
    if (!app.database || !app.database->backup) {
        return base::fail(app.name + " has no backups: add `backup: {}` to `spec.database`");
    }
    const auto pod = base::textAt(app.lastStatus, "/backup/pod");
    if (pod.empty()) {
        return base::fail(app.name + " has no backup pod yet: see `kubectl scalableapp status " +
                          app.name + "`");
    }
    auto captured = target.kubectl.capture(
        pod, plan::kBackupContainer,
        {plan::kBundlePython, "-I", "-m", "backup.request", "127.0.0.1", verb});
    if (!captured) {
        return base::fail(captured.error().message);
    }
    const auto& output = *captured;
    // kubectl's own warnings and errors are on the lines around it.
    const size_t begin = output.find("{\"");
    auto answer = base::parseJson(
        begin == std::string::npos ? "" : output.substr(begin, output.find('\n', begin) - begin));
    if (!answer) {
        return base::fail(pod + ": " + base::oneLine(output.substr(0, output.find('\n'))));
    }
    return answer;
}

}  // namespace

std::string backupListText(const Json& list) {
    std::vector<std::vector<std::string>> rows{
        {"BACKUP", "TYPE", "FINISHED", "DATABASE", "STORED"}};
    for (const auto& backup : base::arrayAt(list, "/backups")) {
        rows.push_back(
            {textAt(backup, "/name"),
             textAt(backup, "/type") + (backup.contains("restoresUntil") ? "" : " (lacks WAL)"),
             textAt(backup, "/finishedAt"), sizeAt(backup, "/databaseBytes"),
             sizeAt(backup, "/storedBytes")});
    }
    std::string out = "Location: " + textAt(list, "/location") + "\n";
    out += list.contains("earliest") ? "Restores any moment from " + textAt(list, "/earliest") +
                                           " to " + textAt(list, "/latest") + "\n"
                                     : "No backup can be restored yet\n";
    for (const auto& gap : base::arrayAt(list, "/gaps")) {
        out += "  except after " + textAt(gap, "/from") +
               (gap.contains("to") ? " and before " + textAt(gap, "/to") : "") +
               ": the archive lacks " + textAt(gap, "/missing") + "\n";
    }
    return rows.size() > 1 ? out + "\n" + alignedTable(rows) : out;
}

int backupNowCommand(const Globals& globals, const BackupFlags& flags) {
    return withTarget(globals, flags.name, [&](const Target& target) {
        auto backup = ask(target, flags.full ? "full" : "now");
        if (!backup) {
            return failWith(backup.error());
        }
        std::cout << (globals.output == "text"
                          ? textAt(*backup, "/type") + " backup " + textAt(*backup, "/name") +
                                " finished: " + sizeAt(*backup, "/storedBytes") +
                                " stored for a database of " + sizeAt(*backup, "/databaseBytes") +
                                "\n"
                          : render(*backup, globals.output));
        return kOk;
    });
}

int backupListCommand(const Globals& globals, const BackupFlags& flags) {
    return withTarget(globals, flags.name, [&](const Target& target) {
        auto list = ask(target, "list");
        if (!list) {
            return failWith(list.error());
        }
        (*list)["location"] = base::textAt(target.app.lastStatus, "/backup/location");
        std::cout << (globals.output == "text" ? backupListText(*list)
                                               : render(*list, globals.output));
        return kOk;
    });
}

}  // namespace cli::remote
