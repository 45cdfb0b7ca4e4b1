#include "shop/stores/presign.h"

#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/sha.h>

#include <array>
#include <cctype>
#include <chrono>
#include <format>
#include <string_view>

namespace shop {
namespace {

using SigningStep = std::chrono::duration<int64_t, std::ratio<300>>;
constexpr int kValidSeconds = 900;

std::string hex(std::string_view bytes) {
    std::string out;
    for (const char c : bytes) {
        out += std::format("{:02x}", static_cast<unsigned char>(c));
    }
    return out;
}

std::string escaped(std::string_view text, std::string_view alsoKept = "") {
    std::string out;
    for (const char c : text) {
        const bool kept = std::isalnum(static_cast<unsigned char>(c)) != 0 ||
                          std::string_view("-._~").contains(c) || alsoKept.contains(c);
        out += kept ? std::string(1, c) : std::format("%{:02X}", static_cast<unsigned char>(c));
    }
    return out;
}

std::string sha256(const std::string& text) {
    std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
    EVP_Digest(text.data(), text.size(), digest.data(), nullptr, EVP_sha256(), nullptr);
    return {digest.begin(), digest.end()};
}

std::string hmac(const std::string& key, const std::string& text) {
    std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
    HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()),
         reinterpret_cast<const unsigned char*>(text.data()), text.size(), digest.data(), nullptr);
    return {digest.begin(), digest.end()};
}

// Returns the current time rounded down to a `SigningStep`, formatted like "20260101T120500Z".
std::string signingTime() {
    const std::chrono::sys_seconds time =
        std::chrono::floor<SigningStep>(std::chrono::system_clock::now());
    return std::format("{:%Y%m%dT%H%M%SZ}", time);
}

}  // namespace

std::string presigned(const BucketAccess& access, const S3Request& request) {
    const std::string time = signingTime();
    const std::string day = time.substr(0, 8);
    const std::string scope = day + "/" + access.region + "/s3/aws4_request";
    const bool sized = request.bytes > 0;
    const std::string names = sized ? "content-length;host" : "host";
    const std::string headers =
        (sized ? "content-length:" + std::to_string(request.bytes) + "\n" : "") +
        "host:" + request.host + "\n";
    const std::string path = escaped(request.path, "/");
    const std::string query =
        "X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=" + escaped(access.keyId + "/" + scope) +
        "&X-Amz-Date=" + time + "&X-Amz-Expires=" + std::to_string(kValidSeconds) +
        "&X-Amz-SignedHeaders=" + escaped(names);
    const std::string canonical = request.method + "\n" + path + "\n" + query + "\n" + headers +
                                  "\n" + names + "\nUNSIGNED-PAYLOAD";
    const std::string key =
        hmac(hmac(hmac(hmac("AWS4" + access.secret, day), access.region), "s3"), "aws4_request");
    const std::string signature =
        hmac(key, "AWS4-HMAC-SHA256\n" + time + "\n" + scope + "\n" + hex(sha256(canonical)));
    return path + "?" + query + "&X-Amz-Signature=" + hex(signature);
}

}  // namespace shop
