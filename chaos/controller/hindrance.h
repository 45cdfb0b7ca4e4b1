// Tracks why runs cannot make progress, so that the log gets one line when a problem begins,
// changes or ends. The three causes need different responses: none (this process is not the
// leader), a check of the API server, or a new permission or credential. The class is thread-safe.
#pragma once

#include <atomic>
#include <optional>
#include <string_view>

#include "kube/errors.h"

namespace chaos {

class Hindrance {
  public:
    static constexpr std::string_view kNotLeader =
        "this process does not lead: chaos runs are the leader's";
    static constexpr std::string_view kUnreachable =
        "the API server does not answer; chaos runs resume when it does";
    static constexpr std::string_view kRefused =
        "the API server refuses what chaos runs need; they resume when it allows it";
    static constexpr std::string_view kOver = "chaos runs resume";

    // Returns the line to log for `error`. Returns none for a known problem or a cancelled call.
    std::optional<std::string_view> met(const kube::ApiError& error);
    // Returns true if an earlier problem has now ended. `wrote` says that a write succeeded, which
    // matters because a process that is not the leader can still read.
    bool passed(bool wrote);

  private:
    enum class Kind { None, NotLeader, Unreachable, Refused };
    static Kind kindOf(const kube::ApiError& error);

    std::atomic<Kind> kind_ = Kind::None;
};

}  // namespace chaos
