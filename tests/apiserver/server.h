// An in-memory API server that implements kube::Transport, without sockets or threads of its own.
//
//   auto server = std::make_shared<test::ApiServer>();
//   kube::Client client(server, {.fieldManager = "operator"});
//   server->put(kPods, {{"metadata", {{"namespace", "shop"}, {"name", "a"}}}});
//   ... run what is to be tested ...
//   EXPECT_TRUE(server->waitFor([&] { return server->find(kPods, {"shop", "b"}).has_value(); }));
//   EXPECT_EQ(server->mutations(), 0);
//
// A single-threaded simulation uses openWatch(), which does not block, with its own clock and seed.
// Real processes use apiserver/http_front.h. To use the server, add LINK sa_test_apiserver to
// sa_test.
//
// These features behave as in a real server, which tests/apiserver/conformance checks: lists with
// selectors, limit, continue, resourceVersion and its match; watches from any version with
// bookmarks, initial events and 410 after compact(); create, update, apply with field ownership,
// merge and JSON patch, status, delete with preconditions and policies, finalizers, garbage
// collection, 404, 409, 410 and 422. A no-op write keeps the version, and the generation counts
// changes outside metadata and status.
//
// It has no CRD schemas, strict field validation or admission, and only the defaults in schema.h.
// Every kind exists unless hide() removes it. An owner that never existed counts as alive. put(),
// edit() and drop() stand for other clients and are not recorded as requests.
//
// All members are thread-safe. The handler of onRequest() runs on the caller's thread.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "apiserver/faults.h"
#include "apiserver/managers.h"
#include "apiserver/storage.h"
#include "base/clock.h"
#include "base/json.h"
#include "kube/resource.h"
#include "kube/transport.h"

namespace test {

struct Target;
struct Watch;
class ApiServer;

struct ServerOptions {
    uint64_t seed = 0;                   // Determines the UIDs and the first version.
    const base::Clock* clock = nullptr;  // If null, time stands still.
    // If false, objects whose owner was deleted remain until collectGarbage() is called.
    bool collectsGarbage = true;
};

// A server bug that a test can plant, to verify that a conformance case detects it.
enum class Defect {
    None,
    ApplyKeepsAbandoned,     // Apply keeps fields that the manager no longer sets.
    NoOpRaisesVersion,       // A write that changes nothing gets a new version.
    StatusThroughMain,       // A write to the main resource also changes the status.
    IgnoresPreconditions,    // Delete ignores its UID and version preconditions.
    NoInitialEventsEnd,      // A streamed list lacks its closing bookmark.
    OmitsSelectorDeletes,    // No DELETED event is sent when an object leaves a selector.
    SkipsOverPages,          // A continued list shows changes made after its first page.
    FinalizersDoNotHold,     // Objects are deleted despite their finalizers.
    ExpiredAsEmpty,          // A watch from an expired version starts at the newest one.
    ApplyIgnoresConflicts,   // Apply without force takes over another manager's fields.
    ListsReplacedWhole,      // Keyed lists are replaced instead of merged.
    GenerationCountsStatus,  // A status write raises the generation.
};

// An open watch. Only one thread may use it, and the server must outlive it.
class WatchHandle {
  public:
    WatchHandle(ApiServer& server, std::shared_ptr<Watch> watch)
        : server_(server), watch_(std::move(watch)) {}
    ~WatchHandle();
    WatchHandle(const WatchHandle&) = delete;
    WatchHandle& operator=(const WatchHandle&) = delete;

    // Returns up to `limit` lines that have arrived since the last call. Never blocks.
    std::vector<std::string> take(size_t limit = SIZE_MAX);
    // Whether the watch has ended, so that no more lines will arrive.
    bool ended();
    // Returns the error that ended the watch. The server's timeout is not an error.
    std::optional<kube::ApiError> error();
    // Returns the injected fault that ended the watch or that affects all its lines.
    std::optional<Fault> fault();
    // Waits for lines, the end of the watch or a stop request. Returns false after `patience`.
    bool wait(std::stop_token stop, std::chrono::milliseconds patience);

  private:
    ApiServer& server_;
    std::shared_ptr<Watch> watch_;
};

class ApiServer final : public kube::Transport {
  public:
    struct Request {
        std::string method;
        std::string target;
        std::string body;
        int status = 0;  // 0 if a fault made the request fail without a response.
        bool watch = false;
        bool mutating() const { return method != "GET"; }
    };
    // A hook that returns a replacement response, or nothing to let the server answer.
    using Intercept =
        std::function<std::optional<kube::ApiResult<kube::HttpResponse>>(const kube::HttpRequest&)>;

    explicit ApiServer(const ServerOptions& options = {});
    ~ApiServer() override;

    // --- Stored objects, as other clients read and change them, without managedFields
    // Creates or replaces an object, including its status, and returns the stored object.
    base::Json put(const kube::ResourceType& type, base::Json object);
    // Changes an existing object. Aborts the test if the object does not exist.
    base::Json edit(const kube::ResourceType& type, const kube::ObjectKey& key,
                    const std::function<void(base::Json&)>& change);
    // Like edit(), but returns nothing if the object has been deleted.
    std::optional<base::Json> tryToEdit(const kube::ResourceType& type, const kube::ObjectKey& key,
                                        const std::function<void(base::Json&)>& change);
    void drop(const kube::ResourceType& type, const kube::ObjectKey& key);
    std::optional<base::Json> find(const kube::ResourceType& type,
                                   const kube::ObjectKey& key) const;
    std::vector<base::Json> all(const kube::ResourceType& type) const;
    std::string version() const;
    // Returns all objects, by collection.
    std::map<std::string, std::vector<base::Json>> everything() const;
    // Runs one round of garbage collection. Returns false if there was nothing to collect.
    bool collectGarbage();

    // --- Recorded requests
    std::vector<Request> requests() const;
    // Counts the requests other than GET whose target contains `part`.
    size_t mutations(const std::string& part = "") const;
    size_t openWatches(const std::string& part = "") const;
    void forgetRequests();
    // Waits for `condition`, checking after every request and change. Returns false after 20 s.
    bool waitFor(const std::function<bool()>& condition) const;
    // Waits until no request has come for `quiet` and every open watch has received all events.
    // Returns false after 20 s.
    bool waitForQuiet(std::chrono::milliseconds quiet) const;
    // Sets a hook that runs before the response of each mutation, with the number of mutations so
    // far. Leases are excluded, as they are renewed constantly. The hook must not call the server.
    void afterMutation(std::function<void(size_t count)> hook);

    // --- faults
    void inject(const Fault& fault);
    void onRequest(Intercept intercept);  // Replaces the previous hook. {} removes it.
    // Fails the next `times` requests with `method` (any if empty) whose target contains `part`.
    void failNext(int times, const std::string& method, const std::string& part, int status,
                  int retryAfterSeconds = -1);
    void setReachable(bool reachable);  // While false, requests fail and watches break.
    void cutWatches();                  // Ends every watch, as the server's timeout does.
    void compact();                     // Discards the history, so older versions are Expired.
    void bookmark();                    // Sends a bookmark to every watch.
    void say(const std::string& part, const std::string& line);  // Sends matching watches a line.
    void hide(const std::string& plural);   // Answers 404 for the kind, as without its CRD.
    void setStreamedLists(bool supported);  // False rejects sendInitialEvents, as old servers do.
    // Makes lists and watches show the state at `version`, like a lagging replica. An empty
    // `version` ends this. It affects the collections that contain one of `parts`, or all if
    // `parts` is empty. A GET of one object always returns the newest state.
    void freeze(std::optional<uint64_t> version, std::vector<std::string> parts = {});
    // While muted, writes reach no open watch. Lists and later watches still show their result.
    void mute(bool muted);
    void plant(Defect defect);

    // --- kube::Transport, and a watch that does not block
    kube::ApiResult<kube::HttpResponse> send(const kube::HttpRequest& request,
                                             std::stop_token stop) override;
    kube::ApiResult<void> stream(const kube::HttpRequest& request, const LineHandler& onLine,
                                 std::stop_token stop) override;
    kube::ApiResult<std::unique_ptr<WatchHandle>> openWatch(const std::string& target);

    // --- For HttpFront: a response together with the fault to produce on the connection
    struct Exchange {
        std::optional<kube::HttpResponse> response{};
        std::optional<kube::ApiError> error{};  // Set if there is no response.
        std::optional<Fault> fault{};
    };
    Exchange exchange(const kube::HttpRequest& request);
    struct Opened {
        std::unique_ptr<WatchHandle> watch;  // Null if refused; `exchange` then says why.
        Exchange exchange;
    };
    Opened open(const kube::HttpRequest& request);

  private:
    friend class WatchHandle;

    // faults.cpp
    std::optional<Fault> takeFault(const kube::HttpRequest& request, bool stream);
    std::optional<Exchange> intercepted(const kube::HttpRequest& request, bool watch);
    std::optional<Exchange> interfere(const kube::HttpRequest& request, bool watch,
                                      std::optional<Fault>& fault);
    bool is(Defect defect) const { return defect_ == defect; }

    // server.cpp
    kube::HttpResponse answer(const kube::HttpRequest& request, const Target& target);
    void note(const kube::HttpRequest& request, int status, bool watch);
    const base::Clock& clock() const;
    std::string now() const;
    std::string kindAt(const Target& target) const;

    // reads.cpp
    uint64_t viewed(const Target& target) const;
    kube::HttpResponse get(const Target& target) const;
    kube::HttpResponse list(const Target& target) const;

    // writes.cpp
    kube::HttpResponse create(const Target& target, base::Json object);
    kube::HttpResponse update(const Target& target, base::Json object);
    kube::HttpResponse apply(const Target& target, const base::Json& intent);
    kube::HttpResponse patch(const Target& target, const std::string& contentType,
                             const base::Json& patch);
    kube::HttpResponse finish(const Target& target, base::Json object, int status);
    base::Json commit(const std::string& collection, const kube::ObjectKey& key, base::Json object,
                      const Author* author);

    // deletes.cpp
    kube::HttpResponse remove(const Target& target, const base::Json& options);
    void beginDeletion(const std::string& collection, const kube::ObjectKey& key,
                       const std::string& finalizer);
    void erase(const std::string& collection, const kube::ObjectKey& key);
    bool collectOnce();
    bool collectDead();
    bool collectForLeaving();
    void collect();

    // watches.cpp
    std::optional<kube::HttpResponse> refuseWatch(const Target& target) const;
    void begin(Watch& watch) const;
    void pump(Watch& watch) const;
    void pumpAll() const;
    std::string lineOf(const Watch& watch, const Change& change) const;

    const ServerOptions options_;
    mutable std::mutex mutex_;
    mutable std::condition_variable_any changed_;
    Storage storage_;
    std::map<std::string, std::string> kinds_;  // Each collection's kind, learned from objects.
    std::set<std::string> deadUids_;            // The UIDs of deleted owners.
    std::vector<std::pair<std::string, std::string>> raw_;  // The (part, line) pairs from say().
    std::vector<Request> requests_;
    base::SteadyTime lastRequest_{};
    std::vector<Fault> faults_;
    std::map<uint64_t, std::weak_ptr<Watch>> watches_;
    std::set<std::string> hidden_;
    Intercept intercept_;
    std::function<void(size_t)> afterMutation_;
    size_t mutationCount_ = 0;
    std::optional<uint64_t> frozen_;
    std::vector<std::string> frozenParts_;
    Defect defect_ = Defect::None;
    uint64_t bookmarks_ = 0;
    uint64_t cuts_ = 0;
    uint64_t lastUid_ = 0;
    uint64_t lastWatch_ = 0;
    uint64_t lastGenerated_ = 0;
    bool garbage_ = false;  // The garbage collector may have work to do.
    bool reachable_ = true;
    bool streamedLists_ = true;
};

}  // namespace test
