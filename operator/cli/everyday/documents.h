// Previews and applies the documents of a file that `deploy` was given.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "cli/common/kubectl.h"
#include "cli/plan/changes.h"
#include "kube/client.h"

namespace cli {

// For the documents beside the ScalableApp. Of a ConfigMap or a Secret it names the keys that change,
// and no values. `namespace_` is that of documents that name none.
std::vector<Change> changesOfDocuments(kube::Client& client, const std::string& namespace_,
                                       const std::vector<base::Json>& documents);

// Through kubectl, whose annotation removes the fields that a manifest has dropped. Namespaces come
// first. Returns the exit code.
int applyDocuments(const Kubectl& kubectl, std::vector<base::Json> documents);

// kubectl's errors quote the whole patch or object, with its secrets.
std::string withoutQuotedDocuments(const std::string& output,
                                   const std::vector<base::Json>& documents);

}  // namespace cli
