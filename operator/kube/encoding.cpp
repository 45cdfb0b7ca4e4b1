#include "kube/encoding.h"

#include <openssl/evp.h>
#include <sys/stat.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <fstream>

#include "kube/yaml_reader.h"

namespace kube {

std::optional<std::string> base64Decode(std::string_view text) {
    std::string clean;
    for (char c : text) {
        if (c != '\n' && c != '\r' && c != ' ' && c != '\t') {
            clean += c;
        }
    }
    if (clean.size() % 4 != 0) {
        return std::nullopt;
    }
    std::string out(clean.size() / 4 * 3, '\0');
    const int n = EVP_DecodeBlock(reinterpret_cast<unsigned char*>(out.data()),
                                  reinterpret_cast<const unsigned char*>(clean.data()),
                                  static_cast<int>(clean.size()));
    if (n < 0) {
        return std::nullopt;
    }
    // EVP_DecodeBlock counts the padding as zero bytes.
    size_t padding = 0;
    while (padding < 2 && padding < clean.size() && clean[clean.size() - 1 - padding] == '=') {
        ++padding;
    }
    out.resize(static_cast<size_t>(n) - padding);
    return out;
}

std::string base64Encode(std::string_view bytes) {
    std::string out((bytes.size() + 2) / 3 * 4 + 1, '\0');
    const int n = EVP_EncodeBlock(reinterpret_cast<unsigned char*>(out.data()),
                                  reinterpret_cast<const unsigned char*>(bytes.data()),
                                  static_cast<int>(bytes.size()));
    out.resize(static_cast<size_t>(n));
    return out;
}

base::Result<std::string> readFile(const std::string& path) {
    struct stat info {};
    if (::stat(path.c_str(), &info) != 0) {
        return base::fail(std::strerror(errno));
    }
    if (S_ISDIR(info.st_mode)) {
        return base::fail("it is a folder");
    }
    errno = 0;
    std::ifstream file(path, std::ios::binary);
    if (!file) {
        return base::fail(std::strerror(errno != 0 ? errno : EIO));
    }
    // A device or a dump that is named by mistake must not fill the memory.
    std::string text;
    std::array<char, 16384> block{};
    while (text.size() <= kMostYamlBytes && file) {
        file.read(block.data(), block.size());
        text.append(block.data(), static_cast<size_t>(file.gcount()));
    }
    if (text.size() > kMostYamlBytes) {
        return base::fail("it is larger than 4 MiB");
    }
    return text;
}

std::vector<std::string> warningTexts(std::string_view header) {
    std::vector<std::string> out;
    bool inside = false;
    for (size_t i = 0; i < header.size(); ++i) {
        if (header[i] == '"') {
            inside = !inside;
            if (inside) {
                out.emplace_back();
            }
        } else if (inside) {
            i += header[i] == '\\' && i + 1 < header.size() ? 1 : 0;
            out.back() += header[i];
        }
    }
    return out;
}

}  // namespace kube
