// Simulates the users who change the cluster's objects while the operator runs. act() makes one
// random change. tidy() removes foreign objects that would keep the operator from converging.
#pragma once

#include <string>

#include "simulation/network.h"
#include "simulation/world.h"

namespace simulation {

class Cluster {
  public:
    Cluster(World& world, Network& network) : world_(world), network_(network) {}

    void act();
    void tidy();
    // Describes the first mismatch between parents and children; empty if there is none.
    std::string wrong() const;

  private:
    void putParent();
    void dropParent(bool again);
    void editChild();
    void dropChild(bool stranger);
    void said(const std::string& what);
    std::optional<kube::ObjectKey> any(const kube::ResourceType& type);

    World& world_;
    Network& network_;
};

}  // namespace simulation
