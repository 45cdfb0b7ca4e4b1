#include "cli/chaos/suite/load_file.h"

#include "api/chaos_load.h"
#include "api/fields.h"
#include "cli/common/yaml.h"

namespace cli::suite {

base::Result<base::Json> parseLoadFile(const std::string& text) {
    const auto documents = parseYaml(text);
    if (!documents) {
        return std::unexpected(documents.error());
    }
    if (documents->size() != 1) {
        return base::fail("it has " + std::to_string(documents->size()) +
                          " YAML documents: give one, with fields such as `journeys`");
    }
    const auto& fields = documents->front().value;
    const base::Json spec{{"load", fields}};
    api::ChaosLoad parsed;
    api::Problem problem;
    api::Fields from(spec, "spec", problem);
    api::readLoad(from, parsed);
    if (problem.found()) {
        return base::fail(problem.all.front().line);
    }
    for (const char* rate : {"requestsPerSecond", "writesPerSecond", "messagesPerSecond"}) {
        if (fields.contains(rate)) {
            return base::fail(std::string(rate) +
                              " is set by the suite: remove it, and use --rate for the requests");
        }
    }
    if (const auto usable = api::checkJourneys(parsed.journeys, parsed.closingChecks); !usable) {
        return std::unexpected(usable.error());
    }
    return fields;
}

}  // namespace cli::suite
