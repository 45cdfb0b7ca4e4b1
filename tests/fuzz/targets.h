// The fuzz targets, one for each parser of external input. A target accepts any bytes, and fails by
// a crash, a sanitizer finding or a violated property.
//
// tests/fuzz/run runs them under libFuzzer. fuzz_corpus_test replays tests/fuzz/corpus in every
// build.
#pragma once

#include <string_view>

namespace fuzz {

struct Target {
    const char* name;
    void (*run)(std::string_view bytes);
};

// Returns the target with this name, or null if there is none.
const Target* find(std::string_view name);

}  // namespace fuzz
