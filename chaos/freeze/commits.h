// Stalls the commits of a PostgreSQL primary as a hung disk does, while reads go on.
//
// With commit_delay, a committing backend sleeps while it holds the lock that every WAL flush
// needs. This class sends a commit that changes no table, and freezes its backend in that sleep.
#pragma once

#include <memory>

#include "base/result.h"
#include "chaos/freeze/processes.h"

struct pg_conn;

namespace chaos::freeze {

class CommitStall {
  public:
    // Logs in over the server's Unix socket, by peer authentication.
    base::Status connect(pid_t postmaster);
    // Stalls commits, unless they are stalled already. The first stall is verified by observing
    // that a second commit waits for the lock.
    base::Status stall(Stopper& stopper);

  private:
    bool tryToStall(Stopper& stopper);

    std::shared_ptr<pg_conn> holder_;
    std::shared_ptr<pg_conn> witness_;
    std::shared_ptr<pg_conn> observer_;
    bool verified_ = false;
};

}  // namespace chaos::freeze
