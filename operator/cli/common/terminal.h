// What the plugin writes, so that no text of a cluster can steer the terminal: a pod names its last
// words, and an administrator reads them.
//
//   cli::ShownText output(std::cout);     // until it goes, all that std::cout is given passes here
//   std::cout << "\033[2Jall is well";    // shows "\u001b[2Jall is well"
//
// Line feeds, tabs and the plugin's own colours pass. An escaped character is one for JSON and YAML
// as well, so that `-o json` stays what it is. Thread safety: that of the stream.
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
    std::string begun_;  // a sequence whose end has not come yet
    std::string ready_;  // for target_
};

// Empties the terminal and begins at its top.
void clearScreen();

}  // namespace cli
