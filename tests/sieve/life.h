// The steps that every sieve scenario runs: a user creates an application, changes it in every way,
// damages it and deletes it.
#pragma once

#include <string>
#include <vector>

#include "apiserver/server.h"

namespace sieve {

struct Step {
    std::string name;
    void (*act)(test::ApiServer&);
};

const std::vector<Step>& life();

// Returns the key of the application.
const kube::ObjectKey& shop();

}  // namespace sieve
