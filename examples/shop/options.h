// What the shop can be told, by flag or by environment variable (a flag wins).
//
//   shop::CommandLine line = shop::parse(argc, argv);
//   if (line.exitCode) {
//       return *line.exitCode;      // --help, --version, or a mistake that was explained on stderr
//   }
//   serve(line.options);
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace shop {

// The variables BUCKET_*: all or none.
struct BucketAccess {
    std::string endpoint = {};
    std::string name = {};
    std::string region = {};
    std::string keyId = {};
    std::string secret = {};
    std::string url = {};  // of the bucket, for browsers

    bool given() const { return !endpoint.empty(); }
};

// Addresses of the stores, with their passwords: from the environment only, as everybody on a
// machine sees the arguments of its processes. Empty: the shop does without.
struct Stores {
    std::string database;
    std::string replica;  // for reading
    std::string cache;
    std::string sessions;
    std::string queue;
    std::string shard = {};  // with "{shard}" in place of the number
    int shards = 0;
    BucketAccess bucket = {};
};

struct Options {
    uint16_t port = 8080;  // 0: any free one
    std::optional<uint16_t> metricsPort = {};
    std::size_t workers = 4;
    std::chrono::seconds grace{25};
    std::string zone;
    std::string version;
    bool allowTrouble = false;
    int errorPercent = 0;
    Stores stores = {};
    std::chrono::seconds cacheTtl{300};
    std::chrono::milliseconds handling{0};  // what handling an order takes beside the database
    bool worker = false;                    // handles orders instead of taking them
    bool thumbnails = false;                // a worker that handles pictures instead of orders
    bool migrate = false;
};

struct CommandLine {
    Options options;
    std::optional<int> exitCode;
};

// Reads the environment; prints to stdout (--help, --version) or one line to stderr (exit code 2).
CommandLine parse(int argc, const char* const* argv);

}  // namespace shop
