// The expected values are those of python-dotenv 1.2 and Node's dotenv 18.
#include "cli/everyday/env_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace env_file_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

TEST(EnvFile, IsReadAsTheParsersReadIt) {
    struct Case {
        const char* line;
        const char* value;
        bool hadComment = false;
    };
    for (const auto& [line, value, hadComment] :
         std::vector<Case>{{"A=1800  # 30 minutes", "1800", true},
                           {R"(A="abc" # from "staging")", "abc", true},
                           {"A='abc'#note", "abc", true},
                           {"A= # none", "", true},
                           {R"(A="a # b")", "a # b"},
                           {R"(A="first\nsecond")", "first\nsecond"},
                           {R"(A='first\nsecond')", R"(first\nsecond)"},
                           {R"(A=C:\new\\x)", R"(C:\new\\x)"},
                           {R"(A="\d+")", R"(\d+)"},
                           {"A=\"first\r\n# second\r\nB=third\"", "first\n# second\nB=third"},
                           {"  export A = a b  ", "a b"},
                           {"A=it's=$HOME", "it's=$HOME"},
                           {"A=1\rA=\u00e9", "\u00e9"},
                           {"A=", ""}}) {
        const auto values = cli::parseEnvFile(std::string("# keys\r\n\r\n") + line + "\nZ=1");
        ASSERT_TRUE(values) << line << ": " << values.error().message;
        EXPECT_EQ(values->size(), 2U) << line;
        EXPECT_EQ(values->at("A").text, value) << line;
        EXPECT_EQ(values->at("A").hadComment, hadComment) << line;
    }
}

TEST(EnvFile, IsRefusedByLineWhereTheParsersDiffer) {
    for (const auto& [line, why] : {std::pair("A=hush#x", "a # without a space"),
                                    {"A=#hush", "a # without a space"},
                                    {"A=`hush`", "backtick"},
                                    {R"(A="hush\"x")", "backslash"},
                                    {R"(A="hush\\n")", "backslash"},
                                    {R"(A="hush\t")", "backslash"},
                                    {R"(A='hush\\')", "backslash"},
                                    {"A='hush${B}'", "${...}"},
                                    {R"(A="hush"x)", "after the closing quote"},
                                    {"A=\"hush\nB=1", "never closed"},
                                    {"A=hush\u00a0", "no-break space"},
                                    {"A=hush\xe9", "not UTF-8"},
                                    {"A: hush", "not KEY=VALUE"},
                                    {"hush\nB=1", "not KEY=VALUE"},
                                    {"'hush'=1", "not KEY=VALUE"}}) {
        const auto values = cli::parseEnvFile(std::string("Z='1\r\n2'\r\n") + line);
        ASSERT_FALSE(values) << line;
        EXPECT_THAT(values.error().message,
                    AllOf(StartsWith("line 3 "), HasSubstr(why), Not(HasSubstr("hush"))));
    }
}

}  // namespace
}  // namespace env_file_test
