// Reads a ScalableApp as JSON from standard input, and prints the objects and Secrets of its plan
// by "KIND/NAME".
#include <iostream>
#include <iterator>

#include "plan/plan.h"

// NOLINTNEXTLINE(bugprone-exception-escape): an exception fails the test that called it
int main() {
    const std::string text(std::istreambuf_iterator<char>(std::cin), {});
    const auto app = api::parseScalableApp(base::parseJson(text).value_or(base::Json()));
    if (!app) {
        std::cerr << app.error().message << "\n";
        return 2;
    }
    const auto planned = plan::planApp(*app, {.children = {}, .now = {}, .assumeServing = true});
    base::Json out;
    const auto add = [&](const base::Json& object) {
        out[base::textAt(object, "/kind") + "/" + base::textAt(object, "/metadata/name")] = object;
    };
    for (const auto& intent : planned.intents) {
        add(intent.object);
    }
    for (const auto& secret : planned.secrets) {
        add(secret.object);
    }
    std::cout << base::dumpJson(out) << "\n";
}
