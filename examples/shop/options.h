// The shop's options, read from flags and environment variables. Flags take precedence.
//
//   shop::CommandLine line = shop::parse(argc, argv);
//   if (line.exitCode) {
//       return *line.exitCode;      // after --help, --version or a usage error
//   }
//   serve(line.options);
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace shop {

// The values of the BUCKET_* environment variables. Either all or none of them must be set.
struct BucketAccess {
    std::string endpoint = {};
    std::string name = {};
    std::string region = {};
    std::string keyId = {};
    std::string secret = {};
    std::string url = {};  // the bucket's URL for browsers

    bool given() const { return !endpoint.empty(); }
};

// The URLs of the data stores, including passwords. They come only from the environment, because
// all users of a machine can see process arguments. An empty URL means that the store is not used.
struct Stores {
    std::string database;
    std::string replica;  // a read-only replica of the database
    std::string cache;
    std::string sessions;
    std::string queue;
    std::string shard = {};  // a URL with "{shard}" in place of the shard number
    int shards = 0;
    BucketAccess bucket = {};
};

struct Options {
    uint16_t port = 8080;  // 0 selects any free port
    std::optional<uint16_t> metricsPort = {};
    std::size_t workers = 4;
    std::chrono::seconds grace{25};
    std::string zone;
    std::string version;
    bool allowTrouble = false;
    int errorPercent = 0;
    Stores stores = {};
    std::chrono::seconds cacheTtl{300};
    std::chrono::milliseconds handling{0};  // simulated extra time to process an order
    bool worker = false;                    // processes orders instead of accepting them
    bool thumbnails = false;                // the worker processes pictures, not orders
    bool migrate = false;
};

struct CommandLine {
    Options options;
    std::optional<int> exitCode;
};

// Parses the flags and the environment. Prints --help and --version to stdout. On a usage error,
// prints one line to stderr and sets exit code 2.
CommandLine parse(int argc, const char* const* argv);

}  // namespace shop
