// Returns the outcome of a reconcile after an API error. A deleted object needs no more work, and
// every other error is retried.
#pragma once

#include "kube/errors.h"
#include "runtime/controller.h"

namespace chaos {

inline runtime::Outcome afterError(const kube::ApiError& error) {
    return error.is(kube::ErrorKind::NotFound) ? runtime::Outcome::done()
                                               : runtime::Outcome::retry(error);
}

}  // namespace chaos
