// Escapes control characters in a stream's output for as long as a ShownText exists, so that text
// from the cluster, such as a pod's log, cannot control the terminal. Line feeds, tabs and the
// plugin's own colours pass through. Escapes such as \u001b are valid in JSON and YAML too.
#pragma once

#include <ostream>
#include <streambuf>
#include <string>

namespace cli {

class ShownText final : public std::streambuf {
  public:
    explicit ShownText(std::ostream& stream);
    ~ShownText() override;
    ShownText(const ShownText&) = delete;
    ShownText& operator=(const ShownText&) = delete;

  protected:
    int_type overflow(int_type c) override;
    std::streamsize xsputn(const char* text, std::streamsize size) override;
    int sync() override;

  private:
    void take(char c);
    void takeMore(char c);
    bool pass();

    std::ostream& stream_;
    std::streambuf* target_;
    std::string begun_;  // an incomplete byte sequence that waits for more input
    std::string ready_;  // filtered text that has not been written to target_ yet
};

void clearScreen();

}  // namespace cli
