// The fields and rules of `workers[].http`.
#pragma once

#include "api/fields.h"
#include "api/workers.h"

namespace api {

struct ScalableApp;

// Call this after the worker's other fields, which its rules read.
void readWorkerHttp(Fields& worker, Worker& out);

// Refuses routes that collide or that no request can reach. Call this after the rest of the spec is
// read.
void checkWorkerRoutes(Fields& spec, const ScalableApp& app);

// Limits the length of the workers' Service names. Only a rule at the root sees the application's name.
void limitWorkerServiceNames(Fields& root);

}  // namespace api
