#include "api/database.h"

#include <algorithm>

#include "api/database_parameters.h"

namespace api {
namespace {

const std::vector<std::string>& allowedParameters() {
    static const auto kNames = [] {
        std::vector<std::string> names;
        for (const auto& parameter : databaseParameters()) {
            names.push_back(parameter.name);
        }
        return names;
    }();
    return kNames;
}

bool isControl(unsigned char c) {
    return c < 0x20 || c == 0x7f;
}

void readParameters(Fields& database, std::vector<NameValue>& out) {
    database.list(
        "parameters", {.most = 64, .key = "name"},
        "Settings of PostgreSQL. Those that only count after a restart bring one, member by "
        "member.",
        [&](Fields& item) {
            NameValue parameter;
            item.require("name", "name a setting of PostgreSQL, for example `work_mem`");
            item.oneOf("name", parameter.name, allowedParameters(), "Name of the setting.");
            item.requiredText("value", parameter.value, {1, 256}, "give its value",
                              "Its value, as in postgresql.conf and without quotes.");
            item.rule(
                parameter.value.find_first_of("'\\\n\r") == std::string::npos,
                "`value` must not have quotes, backslashes or line ends",
                {R"(!self.contains("'") && !self.contains('\\') && !self.contains('\n') && !self.contains('\r'))",
                 "value"});
            item.rule(std::ranges::none_of(parameter.value, isControl) &&
                          parameter.value.find('$') == std::string::npos,
                      "`value` must not contain control characters or `$`: write the value itself",
                      {"!self.matches('[[:cntrl:]$]')", "value"});
            item.rule(parameter.name != "timezone" || looksLikeTimeZone(parameter.value),
                      "`timezone` must name a time zone, such as UTC or Europe/Berlin",
                      {"self.name != 'timezone' || self.value.matches('^[A-Za-z0-9/_+:,.<>-]*$')"});
            out.push_back(std::move(parameter));
        });
}

}  // namespace

void readDatabase(Fields& spec, std::optional<Database>& out) {
    spec.object(
        "database",
        "PostgreSQL, replicated and failing over by itself. Its address and log-in reach the "
        "application's pods as DATABASE_URL and DATABASE_RO_URL, and under /bindings/database.",
        [&](Fields& from) {
            auto& database = out.emplace();
            std::string engine = "PostgreSQL";
            from.oneOf("engine", engine, {"PostgreSQL"}, "The kind of database.");
            from.text("image", database.image, {1, 512},
                      "An image with PostgreSQL's programs, 14 or later. Of another major version, "
                      "or another system, it cannot read the data that is there.");
            from.integer("replicas", database.replicas, 0, 4,
                         "Standbys beside the primary. One of them takes over when the primary is "
                         "lost; with 0 the database waits for its only pod.");
            readStorage(from, database.storage, "The volume of each member.");
            readResources(from, database.resources,
                          "Requests and limits of each member, for all of its containers.");
            from.oneOf("durability", database.durability,
                       {{"Synchronous", Durability::Synchronous},
                        {"PreferSynchronous", Durability::PreferSynchronous},
                        {"Asynchronous", Durability::Asynchronous}},
                       "What a commit waits for. `Synchronous` until a standby has it too, "
                       "`PreferSynchronous` the same as long as there is one, `Asynchronous` for "
                       "the primary alone, whose crash then loses up to 1 MiB of WAL and the last "
                       "second. When not given, "
                       "`Synchronous` from two standbys up and `PreferSynchronous` with one, whose "
                       "loss would stop every write otherwise.");
            from.rule(
                database.replicas > 0 || database.durability != Durability::Synchronous,
                "`durability: Synchronous` needs `replicas` of 1 or more: without a standby there "
                "is nobody to wait for",
                {"self.replicas > 0 || !has(self.durability) || self.durability != 'Synchronous'"});
            readParameters(from, database.parameters);
            readOverrides(from, database.overrides,
                          "Further settings of the members' pods. A change replaces the members "
                          "one by one. `serviceAccountName` cannot be set.");
            from.rule(
                database.overrides.serviceAccountName.empty(),
                "remove `overrides.serviceAccountName`: Patroni needs the ServiceAccount that "
                "the operator creates for the database",
                {"!has(self.overrides) || !has(self.overrides.serviceAccountName) || "
                 "self.overrides.serviceAccountName == ''"});
        });
}

}  // namespace api
