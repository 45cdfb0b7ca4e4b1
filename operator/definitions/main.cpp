// Writes the CRDs, the Kustomize component and the manual's pages of fields, status fields, reasons
// and commands, from the code and the YAML files beside this one. Not installed; the build runs it as
// the target `definitions`.
#include <CLI/CLI.hpp>
#include <filesystem>
#include <fstream>
#include <iostream>

#include "cli/common/yaml.h"
#include "definitions/commands_page.h"
#include "definitions/kinds.h"
#include "definitions/kustomize.h"
#include "definitions/page.h"
#include "definitions/reasons_page.h"

namespace {

namespace fs = std::filesystem;

// What the tree should have, by path.
base::Result<std::vector<std::pair<fs::path, std::string>>> filesOf(const fs::path& tree) {
    std::vector<std::pair<fs::path, std::string>> out;
    std::vector<std::pair<std::string, base::Json>> schemas;
    std::vector<std::pair<std::string, base::Json>> statuses;
    const auto kinds = definitions::loadKinds(tree);
    if (!kinds) {
        return base::fail(kinds.error().message);
    }
    for (const auto& kind : *kinds) {
        if (const auto* status = base::at(kind.full, definitions::kStatusSchema)) {
            statuses.emplace_back(kind.name, *status);
        }
        schemas.emplace_back(kind.name, kind.described);
        const auto text = "# Made from operator/api and operator/definitions/" + kind.file +
                          ": cmake --build build/dev --target definitions\n" +
                          cli::toYaml(kind.shipped);
        out.emplace_back(fs::path("crds") / kind.file, text);
        // A copy, because Flux leaves symbolic links out of its archive of a repository.
        out.emplace_back(fs::path("charts/scalableapp/files/crds") / kind.file, text);
    }
    schemas.pop_back();  // nobody writes a ChaosRun
    const std::string origin =
        "# Made from operator/api: cmake --build build/dev --target definitions\n";
    out.emplace_back("charts/kustomize/fields.yaml",
                     origin + cli::toYaml(definitions::kustomizeFields(schemas)));
    out.emplace_back("charts/kustomize/openapi.yaml",
                     origin + cli::toYaml(definitions::kustomizeSchema(schemas)));
    out.emplace_back("docs/fields.md", definitions::pageOf(schemas));
    out.emplace_back("docs/status-fields.md", definitions::statusPageOf(statuses));
    out.emplace_back("docs/commands.md", definitions::commandsPage());
    const std::string catalog = "operator/definitions/reasons.yaml";
    const auto reasons = definitions::reasonsPage(definitions::contentOf(tree / catalog));
    if (!reasons) {
        return base::fail(catalog + ": " + reasons.error().message);
    }
    out.emplace_back("docs/reasons.md", *reasons);
    return out;
}

}  // namespace

int main(int argc, char** argv) {
    CLI::App options("Writes the CRDs and the reference pages.", "scalableapp-crds");
    std::string tree;
    bool check = false;
    options.add_option("TREE", tree, "The repository")->required();
    options.add_flag("--check", check, "Write nothing, and fail when a file is not current");
    CLI11_PARSE(options, argc, argv);

    auto files = filesOf(tree);
    if (!files) {
        std::cerr << files.error().message << "\n";
        return 1;
    }
    bool good = true;
    for (const auto& [path, text] : *files) {
        fs::path file = fs::path(tree) / path;
        if (definitions::contentOf(file) == text) {
            continue;
        }
        if (check) {
            std::cerr << path.string()
                      << " is not current: run cmake --build build/dev --target definitions\n";
            good = false;
            continue;
        }
        std::ofstream out(file);
        out << text << std::flush;
        good = good && out.good();
        std::cout << (out.good() ? "wrote " : "cannot write ") << path.string() << "\n";
    }
    return good ? 0 : 1;
}
