#include "plan/overload/s3_server.h"

#include <gtest/gtest.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <sys/socket.h>
#include <unistd.h>

#include <ctime>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "plan/balancer.h"

namespace plan_test {
namespace {

constexpr const char* kS3KeyId = "test";
constexpr const char* kS3Key = "test-key";
constexpr const char* kS3Algorithm = "AWS4-HMAC-SHA256";

const unsigned char* bytesOf(const std::string& text) {
    return reinterpret_cast<const unsigned char*>(text.data());
}

std::string hmacOf(const std::string& key, const std::string& text) {
    std::string out(32, '\0');
    HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), bytesOf(text), text.size(),
         reinterpret_cast<unsigned char*>(out.data()), nullptr);
    return out;
}

std::string sha256Of(const std::string& text) {
    std::string out(32, '\0');
    EVP_Digest(text.data(), text.size(), reinterpret_cast<unsigned char*>(out.data()), nullptr,
               EVP_sha256(), nullptr);
    return out;
}

std::string hexOf(const std::string& bytes) {
    std::string out;
    for (const char c : bytes) {
        const auto byte = static_cast<unsigned char>(c);
        out += {"0123456789abcdef"[byte / 16], "0123456789abcdef"[byte % 16]};
    }
    return out;
}

std::string base64Of(const std::string& text) {
    std::string out(text.size() * 2 + 4, '\0');
    out.resize(static_cast<size_t>(EVP_EncodeBlock(reinterpret_cast<unsigned char*>(out.data()),
                                                   bytesOf(text), static_cast<int>(text.size()))));
    return out;
}

std::string utcText(const char* format, std::time_t later = 0) {
    const std::time_t time = std::time(nullptr) + later;
    std::tm parts{};
    std::string out(32, '\0');
    out.resize(std::strftime(out.data(), out.size(), format, gmtime_r(&time, &parts)));
    return out;
}

struct Signer {
    std::string time = utcText("%Y%m%dT%H%M%SZ");

    std::string scope(const std::string& slash = "/") const {
        return time.substr(0, 8) + slash + "us-east-1" + slash + "s3" + slash + "aws4_request";
    }

    std::string sign(const std::string& text) const {
        std::string key = hmacOf(std::string("AWS4") + kS3Key, time.substr(0, 8));
        for (const char* part : {"us-east-1", "s3", "aws4_request"}) {
            key = hmacOf(key, part);
        }
        return hexOf(hmacOf(key, text));
    }
};

}  // namespace

S3Server::S3Server() {
    const auto built = e2e::run({STORE_SERVER, "s3"}, "", std::chrono::minutes(8));
    EXPECT_TRUE(built.ok()) << built.err;
    std::string name = "/tmp/s3-XXXXXX";
    folder_ = mkdtemp(name.data());
    for (const char* bucket : {"uploads", "other"}) {
        std::filesystem::create_directories(folder_ + "/buckets/" + bucket);
    }
    process_ = std::make_unique<e2e::Background>(
        std::vector<std::string>{
            "/usr/bin/env", std::string("ROOT_ACCESS_KEY=") + kS3KeyId,
            std::string("ROOT_SECRET_KEY=") + kS3Key, "AWS_EC2_METADATA_DISABLED=true",
            built.out.substr(0, built.out.find('\n')), "--port",
            "127.0.0.1:" + std::to_string(port()), "posix", folder_ + "/buckets"},
        folder_ + "/log");
    EXPECT_TRUE(soon([&] { return ask(port(), {}).status != 0; })) << "versitygw did not start";
}

S3Server::~S3Server() {
    process_.reset();
    std::filesystem::remove_all(folder_);
}

std::string S3Server::content(const std::string& file) const {
    std::ostringstream out;
    out << std::ifstream(folder_ + "/buckets/" + file).rdbuf();
    return out.str();
}

std::string signedLink(const std::string& method, const std::string& path,
                       const std::string& host) {
    const Signer signer;
    const std::string query = std::string("X-Amz-Algorithm=") + kS3Algorithm +
                              "&X-Amz-Credential=" + kS3KeyId + "%2F" + signer.scope("%2F") +
                              "&X-Amz-Date=" + signer.time +
                              "&X-Amz-Expires=600&X-Amz-SignedHeaders=host";
    const std::string request =
        method + "\n" + path + "\n" + query + "\nhost:" + host + "\n\nhost\nUNSIGNED-PAYLOAD";
    return path + "?" + query + "&X-Amz-Signature=" +
           signer.sign(std::string(kS3Algorithm) + "\n" + signer.time + "\n" + signer.scope() +
                       "\n" + hexOf(sha256Of(request)));
}

std::string signedForm(const std::string& key, const std::string& content) {
    const Signer signer;
    std::string out;
    const auto part = [&](const std::string& name, const std::string& value, const char* more) {
        out += "--part\r\nContent-Disposition: form-data; name=\"" + name + "\"" + more +
               "\r\n\r\n" + value + "\r\n";
    };
    std::string conditions = R"({"bucket":"uploads"})";
    const auto signedPart = [&](const std::string& name, const std::string& value) {
        conditions += ",{\"" + name + "\":\"" + value + "\"}";
        part(name, value, "");
    };
    signedPart("key", key);
    signedPart("x-amz-algorithm", kS3Algorithm);
    signedPart("x-amz-credential", std::string(kS3KeyId) + "/" + signer.scope());
    signedPart("x-amz-date", signer.time);
    const auto policy = base64Of(R"({"expiration":")" + utcText("%Y-%m-%dT%H:%M:%SZ", 600) +
                                 R"(","conditions":[)" + conditions + "]}");
    part("policy", policy, "");
    part("x-amz-signature", signer.sign(policy), "");
    part("file", content, "; filename=\"file\"");
    return out + "--part--\r\n";
}

Upload::Upload(int port, const std::string& head, size_t bytes)
    : fd_(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    const timeval bound{.tv_sec = 20, .tv_usec = 0};
    setsockopt(fd_, SOL_SOCKET, SO_RCVTIMEO, &bound, sizeof bound);
    setsockopt(fd_, SOL_SOCKET, SO_SNDTIMEO, &bound, sizeof bound);
    const auto address = loopback(port);
    EXPECT_EQ(connect(fd_, reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
    write(head + "Content-Length: " + std::to_string(bytes) + "\r\nConnection: close\r\n\r\n");
}

Upload::~Upload() {
    close(fd_);
}

void Upload::write(const std::string& bytes) const {
    EXPECT_EQ(send(fd_, bytes.data(), bytes.size(), MSG_NOSIGNAL), std::ssize(bytes));
}

int Upload::status() const {
    std::string line(12, '\0');  // "HTTP/1.1 200"
    const bool whole = recv(fd_, line.data(), line.size(), MSG_WAITALL) == std::ssize(line);
    return whole ? std::stoi(line.substr(9)) : 0;
}

}  // namespace plan_test
