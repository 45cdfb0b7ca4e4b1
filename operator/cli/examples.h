// The example commands that --help shows. Every command needs an example in examples.cpp. A test
// checks that, and also that the parser accepts every example.
#pragma once

#include <vector>

namespace CLI {
class App;
}

namespace cli {

struct Example {
    const char* words;  // the arguments after `kubectl scalableapp`
    const char* what;
    bool first = false;  // the example is also shown in the top-level help
};

const std::vector<Example>& examples();

// Adds the examples to the help texts. Call it after declareVerbs() and before parsing.
void teachByExample(CLI::App& app);

}  // namespace cli
