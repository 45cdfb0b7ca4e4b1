// The application with a replicated database and a pooler that the tests of this folder share.
#pragma once

#include <string>

#include "e2e/support/cluster.h"

namespace e2e {

inline std::string pooledShop() {
    return R"(apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop, labels: {scalableapp.dev/chaos: allowed}}
spec:
  database: {pooler: {mode: Transaction}}
  web: {replicas: 2, image: ")" +
           shopImage() + "\"}\n";
}

}  // namespace e2e
