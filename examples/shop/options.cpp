#include "shop/options.h"

#include <CLI/CLI.hpp>
#include <array>
#include <cstdlib>
#include <iostream>

#include "shop/stores/bucket.h"
#include "shop/stores/postgres.h"
#include "shop/stores/queue.h"
#include "shop/stores/redis.h"

namespace shop {
namespace {

constexpr const char* kAboutStores =
    "Stores, each optional, from the environment:\n"
    "  DATABASE_URL                postgres://USER:PASSWORD@HOST/NAME: products and orders\n"
    "  DATABASE_RO_URL             the same, for reading only: a replica\n"
    "  DATABASE_SHARD_URL          the same with {shard} in NAME, and DATABASE_SHARDS: orders\n"
    "  CACHE_URL                   redis://:PASSWORD@HOST:6379/0: products once read\n"
    "  SESSION_URL                 the same, for visitors\n"
    "  QUEUE_URL                   amqp://USER:PASSWORD@HOST/: orders on their way to workers\n"
    "  BUCKET_ENDPOINT             with BUCKET_NAME, _REGION, _ACCESS_KEY_ID, _SECRET_ACCESS_KEY "
    "and _URL: pictures";

struct Variable {
    const char* name;
    std::string Stores::*value;
    bool (*understood)(const std::string&);
    const char* form;
};

bool isRedis(const std::string& url) {
    return Redis::at(url) != nullptr;
}

bool isOfShards(const std::string& url) {
    return url.find("{shard}") != std::string::npos && Postgres::understands(url);
}

constexpr const char* kPostgresForm = "postgres://USER:PASSWORD@HOST/NAME";
constexpr const char* kRedisForm = "redis://:PASSWORD@HOST:6379/0";
constexpr std::array kVariables{
    Variable{"DATABASE_URL", &Stores::database, Postgres::understands, kPostgresForm},
    Variable{"DATABASE_RO_URL", &Stores::replica, Postgres::understands, kPostgresForm},
    Variable{"DATABASE_SHARD_URL", &Stores::shard, isOfShards,
             "postgres://USER:PASSWORD@HOST/shard_{shard}"},
    Variable{"CACHE_URL", &Stores::cache, isRedis, kRedisForm},
    Variable{"SESSION_URL", &Stores::sessions, isRedis, kRedisForm},
    Variable{"QUEUE_URL", &Stores::queue, Queue::understands, "amqp://USER:PASSWORD@HOST/"}};

// What is wrong, if anything. The address itself is never repeated: it has a password in it.
std::string read(Stores& stores) {
    for (const Variable& variable : kVariables) {
        const char* value = std::getenv(variable.name);
        if (value == nullptr || *value == '\0') {
            continue;
        }
        if (!variable.understood(value)) {
            return std::string(variable.name) + " is no such address: write " + variable.form;
        }
        stores.*variable.value = value;
    }
    if (stores.shard.empty()) {
        return "";
    }
    const char* count = std::getenv("DATABASE_SHARDS");
    stores.shards = count == nullptr ? 0 : std::atoi(count);
    return stores.shards >= 1 && stores.shards <= 256
               ? ""
               : "DATABASE_SHARD_URL needs DATABASE_SHARDS: set it to a number from 1 to 256";
}

std::string read(BucketAccess& bucket) {
    const char* endpoint = std::getenv("BUCKET_ENDPOINT");
    if (endpoint == nullptr || *endpoint == '\0') {
        return "";
    }
    for (const auto& [name, target] :
         {std::pair{"BUCKET_ENDPOINT", &bucket.endpoint}, std::pair{"BUCKET_NAME", &bucket.name},
          std::pair{"BUCKET_REGION", &bucket.region},
          std::pair{"BUCKET_ACCESS_KEY_ID", &bucket.keyId},
          std::pair{"BUCKET_SECRET_ACCESS_KEY", &bucket.secret},
          std::pair{"BUCKET_URL", &bucket.url}}) {
        const char* value = std::getenv(name);
        if (value == nullptr || *value == '\0') {
            return std::string("BUCKET_ENDPOINT needs ") + name + ": set it";
        }
        *target = value;
    }
    if (!Bucket::understands(bucket.endpoint)) {
        return "BUCKET_ENDPOINT is no such address: write https://HOST";
    }
    return Bucket::understands(bucket.url)
               ? ""
               : "BUCKET_URL is no such address: write https://HOST/NAME";
}

std::string readAll(Options& options) {
    std::string mistake = read(options.stores);
    if (mistake.empty()) {
        mistake = read(options.stores.bucket);
    }
    if (mistake.empty() && options.thumbnails && !options.stores.bucket.given()) {
        mistake = "thumbnails need a bucket: set BUCKET_ENDPOINT and the other BUCKET_ variables";
    }
    if (mistake.empty() && options.worker &&
        (options.stores.database.empty() || options.stores.queue.empty())) {
        mistake = "a worker needs DATABASE_URL and QUEUE_URL: set both";
    }
    if (mistake.empty() && options.migrate && options.stores.database.empty()) {
        mistake = "a migration needs DATABASE_URL: set it";
    }
    return mistake;
}

// Newer versions of CLI11 ignore a variable whose value is invalid. This throws as it does for an argument.
void checkIgnoredVariables(CLI::App& app) {
    for (CLI::Option* option : app.get_options()) {
        const char* value = std::getenv(option->get_envname().c_str());
        if (option->count() == 0 && value != nullptr && *value != '\0') {
            option->add_result(value)->run_callback();
        }
    }
}

}  // namespace

CommandLine parse(int argc, const char* const* argv) {
    CommandLine line;
    line.options.version = SHOP_VERSION;
    auto grace = line.options.grace.count();
    auto cacheTtl = line.options.cacheTtl.count();
    auto handling = line.options.handling.count();
    CLI::App app(
        "A small web shop: the application that the examples scale.\n"
        "Answers GET / (a page for browsers; for programs who answered, as /static/version), "
        "/healthz, and /burn?ms=N (uses N milliseconds of CPU).",
        "shop");
    app.footer(kAboutStores);
    app.set_version_flag("--version", std::string("shop ") + SHOP_VERSION);
    app.add_option("--port", line.options.port, "Port to listen on; 0 takes any free one")
        ->envname("PORT")
        ->check(CLI::Range(0, 65535))
        ->capture_default_str();
    app.add_option("--metrics-port", line.options.metricsPort,
                   "Port for Prometheus: /metrics has orders, revenue and active users")
        ->envname("METRICS_PORT")
        ->check(CLI::Range(0, 65535));
    app.add_option("--workers", line.options.workers, "Threads for slow requests, 1 to 64")
        ->envname("WORKERS")
        ->check(CLI::Range(1, 64))
        ->capture_default_str();
    app.add_option("--grace-seconds", grace, "After SIGTERM, requests under way may take this long")
        ->envname("GRACE_SECONDS")
        ->check(CLI::Range(0, 3600))
        ->capture_default_str();
    app.add_option("--zone", line.options.zone, "Zone to name in answers")->envname("ZONE");
    app.add_option("--app-version", line.options.version, "Version to name in answers")
        ->envname("APP_VERSION")
        ->capture_default_str();
    app.add_flag(
           "--allow-trouble", line.options.allowTrouble,
           "Whoever reaches it may have it misbehave: POST /trouble?errors=60&delay=200 (of 100 "
           "requests 60 fail, each takes 200 ms longer; without both it ends). GET /counts says "
           "what it met")
        ->envname("ALLOW_TROUBLE");
    app.add_option("--error-percent", line.options.errorPercent,
                   "Of 100 requests this many fail while /healthz passes: a broken release")
        ->envname("ERROR_PERCENT")
        ->check(CLI::Range(0, 100))
        ->capture_default_str();
    app.add_option("--cache-ttl-seconds", cacheTtl, "Products are read anew after this long")
        ->envname("CACHE_TTL_SECONDS")
        ->check(CLI::Range(1, 31536000))
        ->capture_default_str();
    app.add_option("--handling-milliseconds", handling,
                   "Handling an order takes this much longer, as with a slow service behind it")
        ->envname("HANDLING_MILLISECONDS")
        ->check(CLI::Range(0, 60000))
        ->capture_default_str();
    app.add_subcommand("worker", "Handle orders from the queue, until SIGTERM")
        ->fallthrough()
        ->callback([&line] { line.options.worker = true; });
    app.add_subcommand("thumbnails", "Make thumbnails of the pictures in the queue, until SIGTERM")
        ->fallthrough()
        ->callback([&line] { line.options.worker = line.options.thumbnails = true; });
    app.add_subcommand("migrate", "Prepare the database at DATABASE_URL for shards")
        ->callback([&line] { line.options.migrate = true; });
    try {
        app.parse(argc, argv);
        checkIgnoredVariables(app);
        line.options.cacheTtl = std::chrono::seconds(cacheTtl);
        line.options.handling = std::chrono::milliseconds(handling);
        if (const std::string mistake = readAll(line.options); !mistake.empty()) {
            std::cerr << "shop: " << mistake << '\n';
            line.exitCode = 2;
        }
    } catch (const CLI::Success& asked) {
        line.exitCode = app.exit(asked);
    } catch (const CLI::ParseError& mistake) {
        std::cerr << "shop: " << mistake.what() << ": see shop --help\n";
        line.exitCode = 2;
    }
    line.options.grace = std::chrono::seconds(grace);
    return line;
}

}  // namespace shop
