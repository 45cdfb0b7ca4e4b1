// Warnings of wiring that cannot work, and none of wiring that can.
#include "plan/wiring.h"

#include <gmock/gmock.h>

#include <filesystem>

#include "cli/common/manifest.h"
#include "cli/plan/empty_fields.h"
#include "plan/plan.h"

namespace wiring_test {
namespace {

// `spec`: its fields in YAML's flow style, without the outer braces.
api::ScalableApp wiredApp(const std::string& spec) {
    cli::Manifests found;
    cli::addManifests(
        found, "shop.yaml",
        "apiVersion: scalableapp.dev/v1alpha1\nkind: ScalableApp\nmetadata: {name: shop}\nspec: {" +
            spec + (spec.find("web:") == std::string::npos ? ", web: {image: a}}" : "}"),
        "prod");
    EXPECT_THAT(found.errors, testing::IsEmpty()) << spec;
    return found.apps.empty() ? api::ScalableApp() : found.apps[0].app;
}

std::string mistakesOf(const api::ScalableApp& app) {
    std::string out;
    for (const auto& mistake : plan::wiringMistakes(app)) {
        out += mistake.warning.message + "\n";
    }
    return out;
}

std::string keyReference(const std::string& secret, const std::string& key) {
    return "database: {pooler: {}}, cache: {purpose: Session}, bucket: {}, env: [{name: A, "
           "valueFrom: {secretKeyRef: {name: " +
           secret + ", key: " + key + "}}}]";
}

TEST(Wiring, EachMistakeIsNamedOnceWithItsRemedy) {
    const std::vector<std::pair<std::string, std::string>> cases{
        {"database: {}, migration: {command: [m]}, env: [{name: A, value: $(DATABASE_HOST)}]",
         "the operator sets DATABASE_RO_URL, DATABASE_URL"},
        {"cache: {}, env: [{name: A, value: '${CACHE_URL}'}]", "write $(CACHE_URL)"},
        {"cache: {}, env: [{name: A, value: $CACHE_URL/1}]", "write $(CACHE_URL)"},
        {"cache: {}, env: [{name: A, value: $(SESSION_URL)}]", "`cache.purpose`"},
        {"env: [{name: A, value: '${B:-1}'}]", "and define it"},
        {"env: [{name: A, value: $(B)}, {name: B, value: b}]", "`env[A]` refers to $(B)"},
        {"env: [{name: A, value: a}], web: {image: a, env: [{name: A, value: $(A)b}]}",
         "`web.env[A]`"},
        {"envFrom: [{prefix: X_, secretRef: {name: s}}], env: [{name: A, value: $(B)}]", "$(B)"},
        {"web: {image: a, env: [{name: B, value: b}]}, workers: [{name: w, args: [$(B)]}]",
         "`workers[w].args`"},
        {"cache: {}, web: {image: a, sidecars: [{name: s, image: b, args: [$(CACHE_URL)]}]}",
         "`web.sidecars[s].args`"},
        {"cache: {}, envFrom: [{secretRef: {name: s}}], env: [{name: A, value: $(SESSION_URL)}]",
         "unless `envFrom` has it: set `cache.purpose`"},
        {"database: {}, envFrom: [{secretRef: {name: s}}], web: {image: a, args: "
         "[$(DATABASE_HOST)]}",
         "the operator sets DATABASE_RO_URL"},
        {"database: {}, env: [{name: A, valueFrom: {secretKeyRef: {name: shop-pooler, key: uri}}}]",
         "set `database.pooler`"},
        {keyReference("old-pooler", "host"),
         "the application old and leads to its server: use shop-pooler"},
        {"database: {restore: {from: {application: old}}}, envFrom: [{secretRef: {name: "
         "old-database}}]",
         "use shop-database"},
        {"cache: {purpose: Session}, env: [{name: A, value: $(SESSION_URL)/2}]", "ends in /0"},
        {"database: {}, web: {image: a, args: [$(DATABASE_URL)/other]}", "the database's name"},
        {"migration: {command: [m]}, web: {image: a, volumes: [{name: f, mountPath: /f, "
         "persistentVolumeClaim: {claimName: f}}], overrides: {podTemplatePatch: {spec: "
         "{securityContext: {fsGroup: 9}}}}}",
         "`migration.overrides.podTemplatePatch`"},
        {keyReference("shop-database", "user"), "username"},
        {keyReference("shop-pooler", "url"), "uri"},
        {keyReference("shop-sessions", "username"), "password"},
        {keyReference("shop-bucket", "endpoint"), "access-key-id"},
        {"web: {image: a, command: [bundle exec puma]}", "an item for each word"},
        {"jobs: [{name: j, schedule: '0 3 * * *', command: [rake mail]}]", "`jobs[j].command`"},
        {"web: {image: a, command: [puma, -p, $PORT]}", "write $(PORT), and define it"},
        {"web: {image: a, command: [sh, -c, puma -p $PORT]}", "`web.port`"}};
    for (const auto& [spec, remedy] : cases) {
        const auto said = mistakesOf(wiredApp(spec));
        EXPECT_THAT(said, testing::HasSubstr(remedy)) << spec;
        EXPECT_EQ(std::ranges::count(said, '\n'), 1) << said;
    }
}

TEST(Wiring, WhatCanWorkCausesNoWarning) {
    const std::vector<std::string> cases{
        "database: {}, env: [{name: A, value: $(DATABASE_URL)}, {name: B, value: $(A)}]",
        "envFrom: [{secretRef: {name: s}}], env: [{name: A, value: '$(B)${C}'}]",
        "env: [{name: A, value: $(B)}], workers: [{name: w, envFrom: [{secretRef: {name: s}}]}]",
        "web: {image: a, envFrom: [{secretRef: {name: s}}]}, migration: {command: [m, $(B)]}",
        "env: [{name: A, value: '$$(B)$2a$10$XYZ.$(date)$(KUBERNETES_SERVICE_HOST)$($'}]",
        "cache: {}, env: [{name: SPRING_DATA_REDIS_URL, value: '${CACHE_URL}'}]",
        "envFrom: [{secretRef: {name: s}}], web: {image: a, args: [$(DATABASE_HOST), "
        "$(CACHE_URL)]}",
        "web: {image: a, command: [/bin/sh, -c], args: [$START]}",
        "web: {image: a, command: [sh, -c, 'awk $(NF) $HOME; puma -p ${PORT:-8080}']}",
        "web: {image: a, args: [$(B)], overrides: {podTemplatePatch: {spec: {containers: [{name: "
        "web, env: [{name: B, value: b}]}]}}}}",
        "database: {sharding: {logicalShards: 2}}, migration: {command: [m, $(DATABASE_SHARD)]}",
        "cache: {}, workers: [{name: w, redis: {lists: [jobs]}}]",
        keyReference("shop-pooler", "username"),
        "queue: {queues: [{name: q}]}, env: [{name: A, value: $(QUEUE_URL)/}]",
        keyReference("legacy-database", "password"),
        keyReference("billing-queue", "host"),
        keyReference("shop-web", "own"),
        keyReference("shop-keys", "own")};
    for (const auto& spec : cases) {
        EXPECT_EQ(mistakesOf(wiredApp(spec)), "") << spec;
    }
}

TEST(Wiring, ARenamedManifestIsWarnedOfTheOriginalsSecret) {
    auto restored = wiredApp(keyReference("shop-pooler", "password"));
    restored.name = "shop-restored";
    EXPECT_THAT(mistakesOf(restored), testing::HasSubstr("use shop-restored-pooler"));
}

TEST(Wiring, PlanNamesAFeatureThatIsOffForLackOfAValue) {
    cli::Manifests found;
    cli::addManifests(found, "shop.yaml", R"(apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: a, resources: , env: , overrides: {podTemplatePatch: {spec: {affinity: null}}}}
  database:
    backup:
  migration:
    command: [migrate]
    guard:
)",
                      "prod");
    ASSERT_THAT(found.errors, testing::IsEmpty());
    EXPECT_THAT(cli::emptyFieldWarnings(found.apps.at(0)),
                testing::ElementsAre(testing::HasSubstr("`database.backup` has no value"),
                                     testing::HasSubstr("write `guard: {}`")));
}

TEST(Wiring, TheExamplesCauseNoWarning) {
    int checked = 0;
    for (const auto& file : std::filesystem::recursive_directory_iterator(EXAMPLES)) {
        if (file.path().extension() != ".yaml") {
            continue;
        }
        const auto found = cli::readManifests({file.path().string()}, "prod");
        for (const auto& manifest : found.apps) {
            EXPECT_EQ(mistakesOf(manifest.app), "") << file.path();
            ++checked;
        }
    }
    EXPECT_GT(checked, 10);
}

TEST(Wiring, TheStatusHasTheWarningWithoutTheValue) {
    const auto app = wiredApp("env: [{name: A, value: private$(B)}]");
    const auto planned = plan::planApp(app, {.children = {}, .now = {}});
    const auto warnings = base::dumpJson(base::arrayAt(planned.status, "/warnings"));
    EXPECT_THAT(warnings, testing::HasSubstr(R"("tier":"web","reason":"InvalidWiring")"));
    EXPECT_THAT(warnings, testing::Not(testing::HasSubstr("private")));
}

}  // namespace
}  // namespace wiring_test
