// The limits of the YAML reader. tests/cli/yaml_test.cpp covers the values that it reads.
#include "kube/yaml_reader.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace yaml_reader_test {
namespace {

std::string repeated(const std::string& text, size_t times) {
    std::string out;
    for (size_t i = 0; i < times; ++i) {
        out += text;
    }
    return out;
}

// Returns a first line with the anchor a0, and further lines that each use the previous anchor. In
// `shape`, @ stands for its alias.
std::string chain(const std::string& first, const std::string& shape, int lines) {
    std::string out = "a0: &a0 " + first + "\n";
    for (int i = 1; i < lines; ++i) {
        out += "a" + std::to_string(i) + ": &a" + std::to_string(i) + " ";
        for (const char c : shape) {
            out += c == '@' ? "*a" + std::to_string(i - 1) : std::string(1, c);
        }
        out += "\n";
    }
    return out;
}

TEST(YamlReader, RefusesEveryTextWithoutABoundWithItsLineAndCause) {
    struct Case {
        const char* name;
        std::string text;
        std::string cause;
    };
    const std::string megabyte(1U << 20U, 'x');
    const std::string values = "more than 100000 values";
    const std::string bytes = "more than 16 MiB";
    const std::string deep = "nested more than 100 levels";
    const std::string marks = "line breaks and punctuation marks";
    const std::string comma = ": not valid YAML: a comma outside of brackets";
    std::string doublings;
    for (int i = 1; i < 40; ++i) {
        const auto before = "*a" + std::to_string(i - 1);
        doublings += ", &a" + std::to_string(i) + " [" + repeated(before + ", ", 2) + "]";
    }
    for (const auto& [name, text, cause] : std::vector<Case>{
             {"a comma after JSON", "{\n  \"a\": 1\n},\n", "line 3" + comma},
             {"a leading comma", ",a: 1\n", "line 1" + comma},
             {"CSV", "\"a\",\"b\"\n\"c\",\"d\"\n", "line 1" + comma},
             {"a merge of itself", "web: &web\n  <<: *web\n", "line 2: the alias stands inside"},
             {"a list in itself", "x: &a [*a]\n", "line 1: the alias stands inside"},
             {"aliases", chain("[x]", "[@, @]", 40), values},
             {"merges", chain("{k: v}", "{<<: [@, @]}", 40), values},
             {"merges of empty lists", "m: {<<: [&a0 []" + doublings + "]}\n", values},
             {"many documents", repeated("---\n" + chain("[x]", "[@, @]", 14), 10), values},
             {"a long text", chain(megabyte, "[@, @]", 10), bytes},
             {"a long key", "? " + megabyte + "\n: [" + repeated("1,", 100) + "]\n", bytes},
             {"a long tag prefix", "%TAG ! " + std::string(999, 'x') + "\n---\n!a b\n",
              "line 3: the tag"},
             {"depth", repeated("[", 200), deep},
             {"depth in JSON", repeated("{\"a\":", 200), deep},
             {"depth by aliases", chain("x", "[[[[[[[[[[@]]]]]]]]]]", 12), deep},
             {"open brackets", repeated("[", 1'000'000), marks},
             {"values in JSON", "{\"a\": [" + repeated("0,", 300'000) + "0]}", values},
             {"documents", repeated("--- a\n", 6000), "line 5001: the file has more than 5000"},
             {"size of YAML", repeated(megabyte + "\n", 2),
              "line 2: the YAML is larger than 2 MiB"},
             {"size", repeated(megabyte + "\n", 4), "line 4: the file is larger than 4 MiB"}}) {
        const auto documents = kube::parseYaml(text);
        ASSERT_FALSE(documents) << name;
        const auto& message = documents.error().message;
        EXPECT_TRUE(message.starts_with("line ") && message.contains(cause))
            << name << ": " << message;
    }
}

TEST(YamlReader, ReadsAMapWithManyKeys) {
    std::string text = "{";
    for (int i = 0; i < 90'000; ++i) {
        text += "\"key" + std::to_string(i) + "\": 1,";
    }
    const auto documents = kube::parseYaml(text + "\"key0\": 2}");
    ASSERT_TRUE(documents) << documents.error().message;
    EXPECT_EQ(documents->front().value.size(), 90'000U);
    EXPECT_EQ(documents->front().value.at("key0"), 2);
}

TEST(YamlReader, JsonHasLinesAndSurrogatePairs) {
    const auto documents = kube::parseYaml(
        "{\n\t\"a\": \"\\ud83d\\ude00\",\n\t\"b\": [1.5, -2, true, null, \"no\"]\n}\n");
    ASSERT_TRUE(documents) << documents.error().message;
    EXPECT_EQ(base::dumpJson(documents->front().value),
              "{\"a\":\"\U0001F600\",\"b\":[1.5,-2,true,null,\"no\"]}");
    EXPECT_EQ(documents->front().lineOf("b[1]"), 3);
}

}  // namespace
}  // namespace yaml_reader_test
