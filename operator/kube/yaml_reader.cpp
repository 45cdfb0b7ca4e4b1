#include "kube/yaml_reader.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <optional>
#include <string_view>

#include "base/decimal.h"
#include "kube/encoding.h"
#include "kube/yaml_tree.h"

namespace kube {
namespace {

template <size_t N>
bool isOneOf(const std::string& text, const std::array<const char*, N>& words) {
    return std::ranges::contains(words, text);
}

bool isNullWord(const std::string& text) {
    return isOneOf(text, std::array{"", "~", "null", "Null", "NULL"});
}

// Parses the booleans of YAML 1.1. kubectl does the same, so `value: on` is not a string.
std::optional<bool> booleanWord(const std::string& text) {
    if (isOneOf(text, std::array{"true", "True", "TRUE", "yes", "Yes", "YES", "on", "On", "ON", "y",
                                 "Y"})) {
        return true;
    }
    if (isOneOf(text, std::array{"false", "False", "FALSE", "no", "No", "NO", "off", "Off", "OFF",
                                 "n", "N"})) {
        return false;
    }
    return std::nullopt;
}

std::optional<base::Json> integerOfDigits(std::string_view digits, int radix, bool negative) {
    uint64_t value = 0;
    auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value, radix);
    if (digits.empty() || error != std::errc() || end != digits.data() + digits.size()) {
        return std::nullopt;
    }
    if (!negative) {
        return value <= INT64_MAX ? base::Json(static_cast<int64_t>(value)) : base::Json(value);
    }
    if (value > uint64_t{1} << 63U) {
        return std::nullopt;
    }
    return base::Json(static_cast<int64_t>(-value));
}

std::optional<base::Json> integerWord(std::string text) {
    std::erase(text, '_');
    bool negative = text.starts_with('-');
    std::string_view digits(text);
    if (negative || text.starts_with('+')) {
        digits.remove_prefix(1);
    }
    auto prefixed = [&](const char* prefix) { return digits.starts_with(prefix); };
    if (prefixed("0x")) {
        return integerOfDigits(digits.substr(2), 16, negative);
    }
    if (prefixed("0b")) {
        return integerOfDigits(digits.substr(2), 2, negative);
    }
    if (prefixed("0o")) {
        return integerOfDigits(digits.substr(2), 8, negative);
    }
    bool octal = digits.size() > 1 && digits.front() == '0';
    return integerOfDigits(digits, octal ? 8 : 10, negative);
}

std::optional<double> realWord(const std::string& text) {
    size_t start = text.starts_with('-') || text.starts_with('+') ? 1 : 0;
    std::string_view body = std::string_view(text).substr(start);
    bool number = !body.empty() && body.find_first_not_of("0123456789.eE+-") == body.npos &&
                  body.find_first_of("0123456789") <= 1 && body.front() != 'e' &&
                  body.front() != 'E' && body.front() != '+' && body.front() != '-';
    if (!number) {
        return std::nullopt;
    }
    return base::decimalNumber(text.starts_with('+') ? body : text);
}

// Converts YAML nodes to JSON and expands aliases, within one size budget for all documents. After
// a failure, error() is not empty and the values are incomplete.
class YamlConverter {
  public:
    YamlConverter(const YamlTree& tree, YamlRules rules)
        : tree_(tree), lenient_(rules == YamlRules::Lenient) {}

    YamlDocument documentOf(const YamlNode& root) {
        document_ = {};
        document_.line = root.line;
        document_.value = convert(root, "", 0);
        return std::move(document_);
    }
    const std::string& error() const { return error_; }

  private:
    using Kind = YamlNode::Kind;

    // The entries of a YAML map, with an index by key, since Json's own lookup is a linear search.
    struct Members {
        base::Json object = base::Json::object();
        std::map<std::string, size_t> places;

        // Returns the value for `key`, and whether the key had to be added.
        std::pair<base::Json&, bool> slot(const std::string& key) {
            auto& members = object.get_ref<base::Json::object_t&>();
            const auto [place, isNew] = places.emplace(key, members.size());
            if (isNew) {
                members.emplace_back(key, nullptr);
            }
            return {(members.begin() + static_cast<ptrdiff_t>(place->second))->second, isNew};
        }
    };

    void refuse(const YamlNode& node, const std::string& cause) {
        if (error_.empty()) {
            error_ = atYamlLine(node.line, cause);
        }
    }

    // Counts one value and its bytes against the size limits. Returns false once parsing must stop.
    bool spend(const YamlNode& node, size_t bytes, size_t depth) {
        constexpr size_t kMostBytes = size_t{16} << 20U;
        bytes_ += bytes;
        if (++values_ > kMostYamlValues) {
            refuse(node, kTooManyYamlValues);
        } else if (bytes_ > kMostBytes) {
            refuse(
                node,
                "the values and their paths unfold into more than 16 MiB: split the file, or use "
                "fewer aliases");
        } else if (depth > kMostYamlDepth) {
            refuse(node, kYamlTooDeep);
        }
        return error_.empty();
    }

    base::Json convert(const YamlNode& node, const std::string& path, size_t depth) {
        if (!spend(node, path.size() + node.text.size(), depth)) {
            return nullptr;
        }
        document_.lines.emplace(path, node.line);
        if (node.kind == Kind::Sequence) {
            return sequence(node, path, depth);
        }
        if (node.kind == Kind::Map) {
            return map(node, path, depth);
        }
        return node.kind == Kind::Scalar ? scalar(node) : base::Json(nullptr);
    }

    base::Json sequence(const YamlNode& node, const std::string& path, size_t depth) {
        base::Json out = base::Json::array();
        for (size_t i = 0; i < node.children.size() && error_.empty(); ++i) {
            out.push_back(convert(child(node, i), path + "[" + std::to_string(i) + "]", depth + 1));
        }
        return out;
    }

    base::Json map(const YamlNode& node, const std::string& path, size_t depth) {
        Members out;
        std::vector<const YamlNode*> merges;
        const std::string prefix = path.empty() ? "" : path + ".";
        for (size_t i = 0; i + 1 < node.children.size() && error_.empty(); i += 2) {
            const auto& name = child(node, i);
            if (name.kind != Kind::Scalar) {
                refuse(name, "a key has to be a plain word");
            } else if (name.text == "<<" && name.tag == "?") {
                merges.push_back(&child(node, i + 1));
            } else {
                doubt(name, true);
                bytes_ += name.text.size();
                const auto key = keyOf(name);
                auto [value, isNew] = out.slot(key);
                if (!isNew && !lenient_ && !tree_.isJson) {
                    refuse(name, "the key \"" + key + "\" is given twice");
                }
                value = convert(child(node, i + 1), prefix + key, depth + 1);
            }
        }
        for (const auto* merge : merges) {
            mergeInto(out, *merge, path, depth + 1);
        }
        return std::move(out.object);
    }

    // Applies a `<<` merge. The map's own keys take precedence over merged ones.
    void mergeInto(Members& out, const YamlNode& node, const std::string& path, size_t depth) {
        if (node.kind == Kind::Sequence) {
            for (size_t i = 0; spend(node, 0, depth) && i < node.children.size(); ++i) {
                mergeInto(out, child(node, i), path, depth + 1);
            }
            return;
        }
        base::Json merged = convert(node, path, depth);
        if (!merged.is_object()) {
            refuse(node, "<< needs a map");
            return;
        }
        for (auto& [key, value] : merged.get_ref<base::Json::object_t&>()) {
            if (!spend(node, key.size(), depth)) {
                return;
            }
            if (auto [own, isNew] = out.slot(key); isNew) {
                own = std::move(value);
            }
        }
    }

    static std::string keyOf(const YamlNode& node) {
        const auto value = node.tag == "?" ? plainScalar(node.text) : base::Json(nullptr);
        return value.is_string() || value.is_null() ? node.text : base::dumpJson(value);
    }

    base::Json scalar(const YamlNode& node) {
        if (node.tag != "?") {
            return node.tag == "!" ? base::Json(node.text) : tagged(node);
        }
        doubt(node, false);
        auto value = plainScalar(node.text);
        if (value.is_number_float() && !std::isfinite(value.get<double>())) {
            refuse(node, "JSON has no number \"" + node.text + "\": quote it");
        }
        return value;
    }

    base::Json tagged(const YamlNode& node) {
        const std::string standard = "tag:yaml.org,2002:";
        if (node.tag == standard + "binary") {
            if (auto text = base64Decode(node.text)) {
                return std::move(*text);
            }
            refuse(node, "the value of !!binary is not base64");
        }
        if (auto typed = plainScalar(node.text);
            (node.tag == standard + "int" && typed.is_number_integer()) ||
            (node.tag == standard + "bool" && typed.is_boolean())) {
            return typed;
        }
        if (node.tag != standard + "str" && !lenient_) {
            // The message omits the YAML tag, which may really be an unquoted password that starts
            // with "!".
            refuse(node,
                   "the tag is not supported: remove it, or quote a value that begins with !");
        }
        return node.text;
    }

    void doubt(const YamlNode& node, bool isKey) {
        if (auto what = node.tag == "?" ? scalarWarning(node.text, isKey) : ""; !what.empty()) {
            document_.doubts.emplace(node.line, std::move(what));
        }
    }

    const YamlNode& child(const YamlNode& node, size_t index) const {
        return tree_.nodes[node.children[index]];
    }

    const YamlTree& tree_;
    bool lenient_;
    YamlDocument document_;
    size_t values_ = 0;
    size_t bytes_ = 0;
    std::string error_;
};

}  // namespace

base::Json plainScalar(const std::string& text) {
    if (isNullWord(text)) {
        return nullptr;
    }
    if (auto truth = booleanWord(text)) {
        return *truth;
    }
    if (auto number = integerWord(text)) {
        return *number;
    }
    if (auto number = realWord(text)) {
        return *number;
    }
    if (isOneOf(text,
                std::array{".inf", ".Inf", ".INF", "+.inf", "-.inf", ".nan", ".NaN", ".NAN"})) {
        return std::nan("");
    }
    return text;
}

int YamlDocument::lineOf(std::string path) const {
    while (true) {
        auto found = lines.find(path);
        if (found != lines.end()) {
            return found->second;
        }
        size_t cut = path.find_last_of(".[");
        if (cut == std::string::npos) {
            return line;
        }
        path.resize(cut);
    }
}

base::Result<std::vector<YamlDocument>> parseYaml(const std::string& written, YamlRules rules) {
    const auto tree = parseYamlTree(written);
    if (!tree) {
        return base::fail(tree.error().message);
    }
    std::vector<YamlDocument> out;
    YamlConverter converter(*tree, rules);
    for (const size_t root : tree->roots) {
        if (tree->nodes[root].kind != YamlNode::Kind::Null) {
            out.push_back(converter.documentOf(tree->nodes[root]));
        }
        if (!converter.error().empty()) {
            return base::fail(converter.error());
        }
    }
    return out;
}

}  // namespace kube
