// Classifies an HTTP response as a success or as a kind of failure.
#pragma once

#include <string>
#include <string_view>

#include "chaos/probe/exchange.h"
#include "chaos/probe/samples.h"

namespace chaos::probe {

// Searches a response body for a text as it arrives, so that a long body takes little memory.
struct SearchedBody {
    std::string_view missing;  // the text to search for; empty once it has been found
    std::string tail;          // the last bytes received, in which a match may have begun
    size_t headSize = 0;
    std::string head;  // the first `headSize` bytes of the body

    void add(std::string_view bytes);
};

Outcome outcomeOf(int status, bool noStore, const SearchedBody& body, const Exchange& exchange);

}  // namespace chaos::probe
