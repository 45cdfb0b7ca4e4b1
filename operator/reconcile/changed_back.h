// Deployments that were as asked, that somebody else has changed (`kubectl rollout undo`), and that
// are as asked again: whoever did it sees nothing of it, unless told what to do instead.
//
//   for (const auto& object : book.record(key, applied.upheld)) { tell(changedBackText(object, key)); }
//
// A change of the spec, or of what this version makes of it, is another intent and tells of nobody.
// Thread safety: all members of ChangedBackBook from any thread.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "kube/object.h"

namespace reconcile {

// An object that is as asked at the end of a pass.
struct Upheld {
    std::string object;  // as it is told
    std::string uid;
    std::string hash;      // of the intent
    bool written = false;  // it was there before, and had to be written
};

class ChangedBackBook {
  public:
    // Answers the objects that somebody has changed.
    std::vector<std::string> record(const kube::ObjectKey& app, const std::vector<Upheld>& upheld);
    void forget(const kube::ObjectKey& app);

  private:
    std::mutex mutex_;
    std::map<kube::ObjectKey, std::vector<size_t>> pages_;  // fingerprints of uid and hash
};

std::string changedBackText(const std::string& object, const kube::ObjectKey& app);

}  // namespace reconcile
