// The list-and-watch protocol as a pure state machine, without sockets, clocks or threads.
//
//   auto outputs = watcher.next(runtime::Watcher::Begin{}, now);  // -> StartWatch
//   outputs = watcher.next(runtime::Watcher::Line{line}, now);    // -> Upsert, Erase, Replace, ...
//   outputs = watcher.next(runtime::Watcher::Ended{}, now);       // -> StartWatch or Pause, ...
//
// The caller performs the outputs in order and feeds the results back as inputs. Begin, Page,
// ListFailed, Ended and Paused each produce exactly one of StartList, StartWatch and Pause.
//
// The watcher starts with a streamed list (WatchList), or a paged list if the server lacks that
// feature. Each watch then resumes where the last one ended, and lasts a random 290 s to 580 s, so
// that watches do not all end together. A 410 causes a relist, after a pause if another 410 was
// recent. Any other failure backs off (0.8 s doubling to 30 s with jitter, reset after two minutes
// without failures).
//
// If the server was unreachable or overloaded, the watch resumes from the last resourceVersion.
// Other errors cause a relist (a 5xx only after a few tries), because they could repeat forever at
// that version. Examples are an undecodable event, and an aggregated server that rejects old
// versions. The protocol and figures are those of client-go's tools/cache/reflector.go.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/clock.h"
#include "kube/client.h"
#include "runtime/object_table.h"

namespace runtime {

// Selects the objects of a kind to watch.
struct Scope {
    std::string namespace_{};  // empty for all namespaces
    std::string labelSelector{};
    std::string fieldSelector{};
};

// Exponential back-off with jitter. Each delay is between one and two times the current step.
class Backoff {
  public:
    // Returns the next delay. `random` is in [0, 1).
    std::chrono::milliseconds next(base::SteadyTime now, double random);

  private:
    std::chrono::milliseconds step_{};
    std::optional<base::SteadyTime> last_;
};

class Watcher {
  public:
    // The inputs of the state machine.
    struct Begin {};
    struct Paused {};  // the delay that a Pause output asked for is over
    struct Page {
        kube::ObjectList list;
    };
    struct ListFailed {
        kube::ApiError error;
    };
    struct Line {
        std::string_view text;
    };
    struct Waiting {};  // sent at the interval kWaiting until the initial list is complete
    struct Ended {      // the watch has ended, with or without an error
        std::optional<kube::ApiError> error;
        std::chrono::milliseconds lasted{};
    };
    using Input = std::variant<Begin, Paused, Page, ListFailed, Line, Waiting, Ended>;
    static constexpr std::chrono::seconds kWaiting{10};

    // The outputs of the state machine.
    struct StartList {
        kube::ListOptions options;
    };
    struct StartWatch {
        kube::WatchOptions options;
    };
    struct Pause {
        std::chrono::milliseconds duration{};
    };
    struct StopWatch {};  // the caller must end the current watch, then send Ended
    struct Upsert {
        kube::ObjectPtr object;
    };
    struct Erase {
        kube::ObjectKey key;
        std::string resourceVersion;
    };
    struct Replace {
        std::shared_ptr<ObjectTable> objects;
        std::string resourceVersion;
    };
    struct Advance {
        std::string resourceVersion;
    };
    struct Trouble {  // an error that blocks listing or watching, to be logged
        kube::ApiError error;
    };
    struct Healthy {};  // the server has answered
    struct Notice {     // a handled anomaly, to be logged
        std::string message;
    };
    using Output = std::variant<StartList, StartWatch, Pause, StopWatch, Upsert, Erase, Replace,
                                Advance, Trouble, Healthy, Notice>;
    using Outputs = std::vector<Output>;

    // `jitter` returns a random number in [0, 1). `index` returns the key by which each listed
    // object is indexed in its ObjectTable.
    Watcher(Scope scope, std::function<double()> jitter, IndexFunction index = {});

    Outputs next(const Input& input, base::SteadyTime now);

  private:
    // The states of the state machine.
    struct Empty {
        bool streaming = true;  // the next attempt is a streamed list
    };
    struct Streaming {  // a streamed list is being received
        std::shared_ptr<ObjectTable> objects;
        bool failed = false;
    };
    struct Listing {
        std::shared_ptr<ObjectTable> objects;
        std::string continueToken;
        bool paged = true;
    };
    struct Listed {
        std::string resourceVersion;
    };
    struct Watching {
        std::string resourceVersion;
        bool sawEvent = false;
        std::optional<kube::ApiError>
            failure;  // an error event, which is handled when the stream ends
    };
    using State = std::variant<Empty, Streaming, Listing, Listed, Watching>;

    void on(const Begin& input, base::SteadyTime now, Outputs& out);
    void on(const Paused& input, base::SteadyTime now, Outputs& out);
    void on(const Page& input, base::SteadyTime now, Outputs& out);
    void on(const ListFailed& input, base::SteadyTime now, Outputs& out);
    void on(const Line& input, base::SteadyTime now, Outputs& out);
    void on(const Waiting& input, base::SteadyTime now, Outputs& out);
    void on(const Ended& input, base::SteadyTime now, Outputs& out);

    void request(Outputs& out);
    void backOff(State resume, kube::ApiError error, base::SteadyTime now, Outputs& out);
    void initialEvent(Streaming& state, const std::string& type, const kube::ObjectPtr& object,
                      Outputs& out);
    void event(Watching& state, const std::string& type, const kube::ObjectPtr& object,
               Outputs& out);
    void streamFailed(kube::ApiError error, Outputs& out);
    void endedStreaming(const Ended& input, base::SteadyTime now, Outputs& out);
    void endedWatching(const Ended& input, base::SteadyTime now, Outputs& out);
    bool worthAnotherTry(const kube::ApiError& error, const std::string& version);
    kube::ListOptions listOptions(const Listing& state) const;
    kube::WatchOptions watchOptions() const;

    Scope scope_;
    std::function<double()> jitter_;
    Backoff backoff_;
    IndexFunction index_;
    State state_;
    bool streamedLists_ = true;                  // false if the server does not support WatchList
    std::optional<base::SteadyTime> expiredAt_;  // when the last 410 was received
    std::string serverErrorVersion_;             // the resourceVersion at the last server error
    int serverErrors_ = 0;  // the number of server errors at `serverErrorVersion_`
};

// The two fields of a watch event, as views into its line. splitEvent() returns nullopt for an
// invalid line.
struct RawEvent {
    std::string_view type;
    std::string_view object;
};
std::optional<RawEvent> splitEvent(std::string_view line);

}  // namespace runtime
