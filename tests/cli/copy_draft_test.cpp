// The manifest of a copy: small, and without a way to the source.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/common/manifest.h"
#include "cli/copy/draft.h"

namespace {

using base::Json;
using base::textAt;
using cli::copying::Draft;
using cli::copying::Flags;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kProduction = R"yaml(
  zones: [{name: z1}, {name: z2}]
  env:
    - {name: STRIPE_KEY, valueFrom: {secretKeyRef: {name: stripe, key: key}}}
    - {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: shop-database, key: password}}}
    - {name: PGHOST, value: shop-pg-rw.prod.svc}
    - {name: PASSPHRASE, valueFrom: {secretKeyRef: {name: shop-backup, key: passphrase}}}
    - {name: DATABASE_RO_URL, value: "postgresql://replica.example/app"}
    - {name: SMTP_URL, value: "smtp://shop:hunter2@mail.example"}
    - {name: SEARCH_URL, value: "https://search.example"}
    - {name: ALLOWED_HOSTS, value: "shop.example,api.shop.example"}
  envFrom: [{secretRef: {name: keys}}, {configMapRef: {name: settings}}]
  web:
    image: shop:1
    autoscaling: {minReplicas: 4, maxReplicas: 20}
    canary: {}
    resources: {requests: {cpu: "4"}}
    overrides: {serviceAccountName: production, labels: [{name: app, value: storefront}], nodeSelector: {arch: arm}}
    volumes:
      - {name: certificate, secret: {secretName: client-certificate}}
      - {name: files, mountPath: /files, persistentVolumeClaim: {claimName: shared-files}}
    sidecars: [{name: proxy, image: "proxy:1", volumeMounts: [{name: certificate, mountPath: /tls}]}]
  loadBalancer:
    algorithm: WeightedRoundRobin
    replicas: 6
    exposure: Ingress
    host: shop.example
    tlsSecretName: shop-certificate
    annotations: [{name: auth-url, value: "https://login.example"}, {name: external-dns.alpha.kubernetes.io/hostname, value: a.example}]
  database:
    durability: Synchronous
    storage: {sizeGiB: 50}
    resources: {limits: {memory: 16Gi}}
    parameters: [{name: shared_buffers, value: 8GB}, {name: timezone, value: UTC}]
    serviceAccount: {annotations: [{name: role-arn, value: writes-backups}]}
    databases: [{name: billing}]
    pooler: {}
    backup: {}
  cache: {memoryMiB: 4096}
  queue: {queues: [{name: orders}]}
  bucket: {external: {secretName: production-files}}
  migration: {command: [bin/migrate]}
  workers: [{name: mail, image: "shop:1", queue: orders, scaling: {maxReplicas: 9}}]
  jobs: [{name: invoices, schedule: "0 3 * * *", command: [bin/invoices]}]
)yaml";

constexpr const char* kInBucket = R"yaml(
  web: {image: "shop:1", envFrom: [{secretRef: {name: s3-keys}}]}
  database:
    backup: {s3: {bucket: backups, secretName: s3-keys}, encryptionSecretName: passphrase}
)yaml";

base::Result<Draft> tryDraft(const std::string& spec, Flags flags) {
    cli::Manifests found;
    cli::addManifests(found, "shop.yaml",
                      "apiVersion: scalableapp.dev/v1alpha1\nkind: ScalableApp\n"
                      "metadata: {name: shop}\nspec:\n" +
                          spec,
                      "prod");
    if (found.apps.empty()) {
        return base::fail("the source is invalid: " + found.errors.at(0));
    }
    flags.name = flags.name.empty() ? "pr-12" : flags.name;
    return draftOf({.object = found.apps[0].object, .app = found.apps[0].app, .volumeGiB = 80},
                   flags, base::WallTime(std::chrono::seconds(1'800'000'000)));
}

Draft draft(const std::string& spec, const Flags& flags) {
    auto out = tryDraft(spec, flags);
    EXPECT_TRUE(out.ok()) << (out ? "" : out.error().message);
    return out.value_or({});
}

std::string refusal(const std::string& spec, const Flags& flags) {
    const auto out = tryDraft(spec, flags);
    return out ? "" : out.error().message;
}

Json variableIn(const Draft& copy, const std::string& name) {
    for (const auto& one : base::arrayAt(copy.manifest, "/spec/env")) {
        if (one.at("name") == name) {
            return one;
        }
    }
    return nullptr;
}

TEST(CopyDraft, HasTheImageThatTheSourceKeepsForItsData) {
    const auto object = Json::parse(R"({"apiVersion": "scalableapp.dev/v1alpha1",
        "kind": "ScalableApp", "metadata": {"name": "shop", "namespace": "prod"},
        "spec": {"web": {"image": "shop:1"}, "database": {"backup": {}}},
        "status": {"database": {"keptImage": "postgres:16.9"}}})");
    const auto copy = cli::copying::draftOf(
        {.object = object, .app = api::parseScalableApp(object).value()}, {.name = "pr-12"}, {});
    ASSERT_TRUE(copy.ok()) << copy.error().message;
    EXPECT_EQ(textAt(copy->manifest, "/spec/database/image"), "postgres:16.9");
}

TEST(CopyDraft, IsIsolatedUnlessEgressIsAllowedAndThenSaysWhereAddressesLead) {
    const std::string spec = "  web: {image: 'shop:1'}\n  database: {backup: {}}\n";
    const auto isolated = draft(spec, {});
    EXPECT_EQ(base::boolAt(isolated.manifest, "/spec/copy/isolated"), true);
    EXPECT_EQ(isolated.riskToSource, "");
    const auto open = draft(spec, {.allowEgress = true});
    EXPECT_EQ(base::boolAt(open.manifest, "/spec/copy/isolated"), false);
    EXPECT_THAT(open.notes, Contains(HasSubstr("addresses in the data")));
}

TEST(CopyDraft, DoesNotTakeAReferenceToAVariableForAValueOfTheSource) {
    const auto copy = draft(R"yaml(  web: {image: 'shop:1'}
  bucket: {}
  env:
    - {name: RENAMED, value: "$(BUCKET_SECRET_ACCESS_KEY)"}
    - {name: BUILT, value: "http://$(BUCKET_HOST):$(BUCKET_PORT)/files"}
    - {name: MIXED, value: "live-$(BUCKET_NAME)"}
    - {name: OUTSIDE, value: "https://pay.example/$(BUCKET_NAME)"}
)yaml",
                            {});
    EXPECT_THAT(copy.notes, Not(Contains(HasSubstr("RENAMED"))));
    EXPECT_THAT(copy.notes, Not(Contains(HasSubstr("BUILT"))));
    EXPECT_THAT(copy.notes, Contains(HasSubstr("MIXED")));
    EXPECT_THAT(copy.notes, Contains(HasSubstr("OUTSIDE has the same address")));
    EXPECT_EQ(base::arrayAt(copy.manifest, "/spec/env").size(), 4U);
}

TEST(CopyDraft, HasOneMemberOfEachTier) {
    const auto app =
        api::parseScalableApp(
            draft(kProduction, {.image = "shop:2", .mask = "bin/mask", .expires = "3d"}).manifest)
            .value();
    EXPECT_EQ(app.web.image, "shop:2");
    EXPECT_EQ(app.web.mostReplicas(), 1);
    EXPECT_EQ(app.database->replicas, 0);
    EXPECT_EQ(app.database->pooler->replicas, 1);
    EXPECT_EQ(app.database->storage.sizeGiB, 80) << "as the source's PVC has grown";
    EXPECT_EQ(app.database->parameters.size(), 1U);
    EXPECT_FALSE(app.cache->highlyAvailable);
    EXPECT_EQ(app.queue->replicas, 1);
    EXPECT_EQ(app.loadBalancer.replicas, 2);
    EXPECT_TRUE(app.bucket->isOwn());
    EXPECT_TRUE(app.migration);
    EXPECT_EQ(app.deletionPolicy, api::DeletionPolicy::Delete);
    EXPECT_EQ(app.copy, (api::Copy{.expiresAt = "2027-01-18T08:00:00Z",
                                   .mask = {"bin/mask"},
                                   .streamed = true,
                                   .isolated = true}));
}

TEST(CopyDraft, HasNothingOfTheSourceThatIsNotAskedForAndSaysSo) {
    const auto copy = draft(kProduction, {});
    const auto text = base::dumpJson(copy.manifest.at("spec"));
    for (const char* word :
         {"stripe", "shop-database", "shop-pg", "shop-backup", "replica.example", "hunter2",
          "\"keys\"", "production", "storefront", "certificate", "shared-files", "\"host\"",
          "writes-backups", "\"backup\"", "restore", "workers", "jobs", "zones", "resources"}) {
        EXPECT_THAT(text, Not(HasSubstr(word)));
    }
    EXPECT_THAT(text, HasSubstr("nodeSelector"));
    for (const char* word :
         {"--with jobs", "--with workers", "--with backups", "--with bucket", "--with zones",
          "--with resources", "--with overrides", "--with volumes", "Secret stripe: --with secrets",
          "SMTP_URL", "DATABASE_RO_URL", "--host"}) {
        EXPECT_THAT(copy.leftOut, Contains(HasSubstr(word)));
    }
    EXPECT_THAT(copy.notes, Contains(HasSubstr("SEARCH_URL has the same address")));
    EXPECT_THAT(copy.notes, Contains(HasSubstr("not masked")));
    EXPECT_THAT(copy.configMaps, ElementsAre("settings"));
}

TEST(CopyDraft, GetsWhatIsAskedForButNeverTheKeysToTheSourcesData) {
    const auto copy =
        draft(kProduction, {.image = "shop:2", .with = cli::copying::optionalParts()});
    const auto app = api::parseScalableApp(copy.manifest).value();
    EXPECT_EQ(app.jobs.size(), 1U);
    EXPECT_EQ(app.workers.at(0).image, "") << "it follows --image";
    EXPECT_EQ(app.zones.size(), 2U);
    EXPECT_TRUE(app.database->backup);
    EXPECT_EQ(app.cache->memoryMiB, 4096);
    EXPECT_EQ(app.web.overrides.serviceAccountName, "production");
    EXPECT_THAT(copy.secrets,
                ElementsAre("client-certificate", "keys", "production-files", "stripe"));
    for (const char* word : {"shop-database", "shop-backup", "replica.example", "writes-backups"}) {
        EXPECT_THAT(base::dumpJson(copy.manifest), Not(HasSubstr(word)));
    }
}

TEST(CopyDraft, DropsEachReferenceThatNoStepChooses) {
    auto spec = Json::parse(R"({"database": {"tls": {"secretName": "tls", "required": true}},
        "cdn": {"origins": [{"name": "old", "host": "old.example"}]},
        "workers": [{"sidecars": [{"envFrom": [{"secretRef": {"name": "keys"}}]}]}]})");
    auto expected = spec;
    expected["database"]["tls"].erase("secretName");
    expected["cdn"]["origins"][0].erase("host");
    Draft copy;
    cli::copying::dropOtherReferences(spec, "", copy);
    EXPECT_EQ(spec, expected);
    EXPECT_THAT(copy.leftOut, ElementsAre(HasSubstr("`database.tls.secretName`"),
                                          HasSubstr("`cdn.origins[].host`")));
}

TEST(CopyDraft, RefusesASourceWhoseServersCannotBePlanned) {
    const auto refused = tryDraft(R"yaml(
  web: {image: "shop:1"}
  database: {backup: {}, parameters: [{name: shared_buffers, value: 8GB}]}
)yaml",
                                  {});
    ASSERT_FALSE(refused.ok());
    EXPECT_THAT(refused.error().message, HasSubstr("correct the spec of shop first"));
}

TEST(CopyDraft, LeadsItsVariablesToItsOwnServersAndHost) {
    const auto copy = draft(
        kProduction,
        {.namespace_ = "review", .host = "pr.example", .env = {"SEARCH_URL=http://search?a=b"}});
    EXPECT_EQ(textAt(variableIn(copy, "PGPASSWORD"), "/valueFrom/secretKeyRef/name"),
              "pr-12-database");
    EXPECT_EQ(textAt(variableIn(copy, "PGHOST"), "/value"), "pr-12-pg-rw.review.svc");
    EXPECT_EQ(textAt(variableIn(copy, "ALLOWED_HOSTS"), "/value"), "pr.example,api.shop.example");
    EXPECT_EQ(textAt(variableIn(copy, "SEARCH_URL"), "/value"), "http://search?a=b");
    EXPECT_EQ(textAt(copy.manifest, "/spec/loadBalancer/host"), "pr.example");
    EXPECT_EQ(base::dumpJson(base::arrayAt(copy.manifest, "/spec/loadBalancer/annotations")),
              R"([{"name":"auth-url","value":"https://login.example"}])");
}

TEST(CopyDraft, RewritesOnlyAddressesAndNamesEveryVariable) {
    // The name, the source's value and the copy's. "=": the same. "": it is left out.
    const std::vector<std::vector<std::string>> cases{
        {"SETTINGS_MODULE", "shop.prod", "="},
        {"SERVICE_NAME", "shop-pg", "="},
        {"IMAGE", "shop:2", "="},
        {"BROKER_VHOST", "shop", "="},
        {"SENDER", "shop@www.example.com", "="},
        {"FILES_URL", "s3://shop/shop-pg-rw", "="},
        {"OTHER_URL", "https://shop.prod.other.example/shop", "="},
        {"STRIPE_KEY", "literal", "="},
        {"SITE", "https://shop.prod.example.com/a", "https://pr.example/a"},
        {"COOKIE_DOMAIN", ".www.example.com", ".pr.example"},
        {"API", "http://shop/api", "http://pr-12/api"},
        {"API_HOSTS", "shop,shop.prod", "pr-12,pr-12.review"},
        {"WRITER", "shop-pg-rw", "pr-12-pg-rw"},
        {"MEMBER", "shop-pg-0.shop-pg.prod.svc:5432", "pr-12-pg-0.pr-12-pg.review.svc:5432"},
        {"LOGIN", "pg://shop:$(P)@shop-pg-ro/shop", "pg://shop:$(P)@pr-12-pg-ro/shop"},
        {"PAIRS", "Host=shop-pg;User=shop;Password=$(P)", "Host=pr-12-pg;User=shop;Password=$(P)"},
        {"ORDERS", "Host=orders.example;Password=literal", ""},
        {"JDBC", "jdbc:postgresql://orders.example/app?password=literal", ""},
        {"BROKERS", "amqp://a.example/,amqp://$(USER):literal@b.example/", ""}};
    std::string spec = R"yaml(
  web: {image: "shop:1", args: [serve, shop.prod, --db-host, shop-pg]}
  database: {backup: {}}
  loadBalancer: {exposure: Ingress, host: shop.prod.example.com, hosts: [www.example.com]}
  env:
)yaml";
    for (const auto& one : cases) {
        spec += "    - {name: " + one[0] + ", value: \"" + one[1] + "\"}\n";
    }
    const auto copy = draft(spec, {.namespace_ = "review", .host = "pr.example"});
    for (const auto& one : cases) {
        EXPECT_EQ(textAt(variableIn(copy, one[0]), "/value"), one[2] == "=" ? one[1] : one[2]);
        EXPECT_THAT(one[2].empty() ? copy.leftOut : copy.notes, Contains(HasSubstr(one[0])));
    }
    EXPECT_THAT(copy.notes, Not(Contains(HasSubstr("literal"))));
    EXPECT_EQ(base::dumpJson(base::arrayAt(copy.manifest, "/spec/web/args")),
              R"(["serve","shop.prod","--db-host","pr-12-pg"])");
}

TEST(CopyDraft, KeepsASignInOrSaysThatItIsOpen) {
    const auto copy = draft(R"yaml(
  web: {image: "shop:1"}
  loadBalancer:
    exposure: Ingress
    host: shop.example
    annotations:
      - {name: auth-url, value: "https://shop.example/oauth2/auth"}
      - {name: auth-signin, value: "https://login.shop.example"}
      - {name: gate, value: "https://shop.example"}
      - {name: further-names, value: "shop.example,api.shop.example"}
)yaml",
                            {.host = "pr.shop.example"});
    EXPECT_EQ(base::dumpJson(base::arrayAt(copy.manifest, "/spec/loadBalancer/annotations")),
              R"([{"name":"auth-url","value":"https://pr.shop.example/oauth2/auth"},)"
              R"({"name":"auth-signin","value":"https://login.shop.example"},)"
              R"({"name":"gate","value":"https://pr.shop.example"}])");
    EXPECT_THAT(copy.leftOut, Contains(HasSubstr("further-names")));

    const auto ofService = draft(R"yaml(
  web: {image: "shop:1"}
  loadBalancer:
    exposure: LoadBalancer
    annotations: [{name: load-balancer-source-ranges, value: 192.0.2.0/24}]
)yaml",
                                 {.host = "pr.example"});
    EXPECT_THAT(ofService.leftOut, Contains(HasSubstr("open to all")));
}

TEST(CopyDraft, RestoresFromABucketOnlyWithOtherKeys) {
    EXPECT_THAT(refusal(kInBucket, {}), HasSubstr("read-only keys in the namespace prod"));
    EXPECT_THAT(refusal(kInBucket, {.secret = "s3-keys"}), HasSubstr("can delete them"));
    EXPECT_THAT(refusal(kInBucket, {.secret = "reader", .envFrom = {"s3-keys"}}),
                HasSubstr("has keys to the data"));
    const auto beside = draft(kInBucket, {.time = "2027-01-10 09:30:00+01",
                                          .secret = "reader",
                                          .with = {"secrets", "backups"}})
                            .manifest;
    EXPECT_THAT(base::dumpJson(beside), Not(HasSubstr("s3-keys")));
    EXPECT_EQ(base::dumpJson(*base::at(beside, "/spec/database/backup")), "{}");
    EXPECT_EQ(textAt(beside, "/spec/database/restore/from/s3/path"), "prod/shop");
    EXPECT_EQ(textAt(beside, "/spec/database/restore/from/encryptionSecretName"), "passphrase");
    EXPECT_EQ(textAt(beside, "/spec/database/restore/targetTime"), "2027-01-10T09:30:00+01:00");
    EXPECT_EQ(base::at(beside, "/spec/copy/streamed"), nullptr);
    const auto apart = draft(kInBucket, {.namespace_ = "review", .secret = "reader"}).manifest;
    EXPECT_EQ(textAt(apart, "/spec/database/restore/from/encryptionSecretName"), "reader");
}

TEST(CopyDraft, HasRegionsOnlyWithAddressesOfItsOwn) {
    const std::string spec = R"yaml(
  web: {image: "shop:1"}
  loadBalancer: {algorithm: RoundRobin}
  database: {backup: {}}
  geo:
    region: east
    primary: {region: west, term: 7}
    regions: [{name: east, database: "east.example:5432", web: "https://east.example"},
              {name: west, database: "west.example:5432", web: "https://west.example"}]
)yaml";
    EXPECT_EQ(base::at(draft(spec, {}).manifest, "/spec/geo"), nullptr);
    EXPECT_THAT(refusal(spec, {.regions = {"east=west.example:5432,https://a.example"}}),
                HasSubstr("an address of the source"));
    const auto own =
        draft(spec, {.regions = {"east=a.example:5432,https://a.example",
                                 "west=b.example:5432,https://b.example,b.example:5433"}});
    EXPECT_EQ(textAt(own.manifest, "/spec/geo/regions/1/clusters/0"), "b.example:5433");
    EXPECT_THAT(
        refusal(spec, {.regions = {"east=a.example:5432,https://a.example,west.example:5432"}}),
        HasSubstr("an address of the source"));
    EXPECT_EQ(textAt(own.manifest, "/spec/geo/primary/region"), "east");
    EXPECT_THAT(base::dumpJson(own.manifest), Not(HasSubstr("west.example")));
}

TEST(CopyDraft, IsEmptyOnlyOnRequest) {
    const std::string web = "  web: {image: \"shop:1\"}\n";
    for (const char* database : {"{}", "{external: {secretName: rds}}",
                                 "{backup: {}, pooler: {}, sharding: {logicalShards: 4}}"}) {
        const auto spec = web + "  database: " + database + "\n";
        EXPECT_THAT(refusal(spec, {}), HasSubstr("use --empty")) << database;
        const auto app = api::parseScalableApp(draft(spec, {.empty = true}).manifest).value();
        EXPECT_TRUE(app.database && !app.database->restore && !app.copy->streamed) << database;
    }
    EXPECT_EQ(refusal(web, {}), "") << "it has no data";
    EXPECT_THAT(refusal(web, {.mask = "bin/mask"}), HasSubstr("has no `database`"));
}

TEST(CopyDraft, RefusesBadInputWithTheRemedy) {
    EXPECT_THAT(refusal(kProduction, {.name = "shop"}), HasSubstr("--to-namespace"));
    EXPECT_EQ(refusal(kProduction, {.name = "shop", .namespace_ = "staging"}), "");
    EXPECT_THAT(refusal(kProduction, {.name = std::string(41, 'a')}), HasSubstr("at most 40"));
    EXPECT_THAT(refusal(kProduction, {.host = "shop.example"}), HasSubstr("would take visitors"));
    EXPECT_THAT(refusal(kProduction, {.time = "noon"}), HasSubstr("--time noon"));
    EXPECT_THAT(refusal(kProduction, {.secret = "reader"}), HasSubstr("reads none"));
    EXPECT_THAT(refusal(kProduction, {.mask = " "}), HasSubstr("--mask is empty"));
    EXPECT_THAT(refusal(kProduction, {.env = {"NAME"}}), HasSubstr("NAME=VALUE"));
    for (const char* lifetime : {"", "3", "0d", "-1h", "3 days", "99999999999999999999d"}) {
        EXPECT_THAT(refusal(kProduction, {.expires = lifetime}), HasSubstr("such as 3d"));
    }
}

TEST(CopyDraft, GivesAMaskAShellOnlyIfItNeedsOne) {
    EXPECT_THAT(cli::copying::maskCommand("bin/rails  db:mask --all=yes").value(),
                ElementsAre("bin/rails", "db:mask", "--all=yes"));
    EXPECT_THAT(cli::copying::maskCommand("psql $URL -c 'DO $$ x $$' $(cat y)").value(),
                ElementsAre("/bin/sh", "-ec", "psql $URL -c 'DO $$$ x $$$' $$(cat y)"));
    EXPECT_EQ(cli::copying::maskCommand("LEVEL=all bin/mask").value().front(), "/bin/sh");
}

TEST(CopyOfHttpWorkers, KeepsThemWithoutTheHostsOfTheSource) {
    const auto copy = draft(R"yaml(
  web: {image: "shop:1"}
  loadBalancer: {exposure: Ingress, host: shop.example, hosts: [admin.example]}
  workers:
    - {name: mail}
    - {name: chat, replicas: 3, http: {port: 4000, host: shop.example, path: /chat}}
    - {name: admin, http: {port: 3000, host: admin.example}}
)yaml",
                            {.host = "pr-12.example"});
    const auto& workers = base::arrayAt(copy.manifest, "/spec/workers");
    ASSERT_EQ(workers.size(), 2U);
    EXPECT_EQ(textAt(workers[0], "/http/host"), "pr-12.example");
    EXPECT_EQ(workers[0].at("replicas"), 1);
    EXPECT_EQ(workers[1].at("http"), Json({{"port", 3000}}));
}

}  // namespace
