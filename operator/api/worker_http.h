// The fields and rules of `workers[].http`. Thread safety: as Fields.
#pragma once

#include "api/fields.h"
#include "api/workers.h"

namespace api {

struct ScalableApp;

// After the worker's other fields.
void readWorkerHttp(Fields& worker, Worker& out);

// Refuses routes that collide or that no request can reach. After the rest of the spec.
void checkWorkerRoutes(Fields& spec, const ScalableApp& app);

// The API server sees the application's name only at the root.
void limitWorkerServiceNames(Fields& root);

}  // namespace api
