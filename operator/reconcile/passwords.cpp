#include "reconcile/passwords.h"

#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>

#include <array>

#include "base/json.h"
#include "plan/stateful/secrets.h"
#include "reconcile/resources.h"

namespace reconcile {
namespace {

constexpr const char* kField = "key";
constexpr size_t kKeyBytes = 32;
constexpr std::string_view kOpening = "${password:";

std::string asText(const unsigned char* bytes, size_t count) {
    constexpr std::string_view kAlphabet =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    std::string out;
    for (size_t i = 0; i < count; ++i) {
        out += kAlphabet[bytes[i] % kAlphabet.size()];
    }
    return out;
}

kube::ApiError trouble(const std::string& message) {
    return {.kind = kube::ErrorKind::ServerError, .message = message};
}

kube::ApiResult<std::string> keyIn(const base::Json& secret) {
    auto encoded = base::textAt(secret, std::string("/data/") + kField);
    if (encoded.empty()) {
        return std::unexpected(trouble(std::string("Secret \"") + kKeySecret + "\" has no `" +
                                       kField +
                                       "`: restore it, or delete it to generate a new one"));
    }
    return encoded;
}

}  // namespace

kube::ApiResult<std::string> randomText() {
    std::array<unsigned char, kKeyBytes> random{};
    if (RAND_bytes(random.data(), static_cast<int>(random.size())) != 1) {
        return std::unexpected(trouble("OpenSSL has no random bytes"));
    }
    return asText(random.data(), random.size());
}

void Passwords::track(const kube::ObjectKey& app, const std::string& uid) {
    const std::lock_guard lock(mutex_);
    if (uid.empty()) {
        salts_.erase(app);
    } else if (auto& salt = salts_[app]; salt.uid != uid) {
        salt = {.uid = uid, .value = std::nullopt};
    }
}

kube::ApiResult<std::string> Passwords::saltOf(const kube::ObjectKey& app,
                                               const std::stop_token& stop) {
    if (!loadSalt_) {
        return std::string();
    }
    {
        const std::lock_guard lock(mutex_);
        if (const auto& cached = salts_[app].value) {
            return *cached;
        }
    }
    auto salt = loadSalt_(app, stop);
    if (salt) {
        const std::lock_guard lock(mutex_);
        salts_[app].value = *salt;
    }
    return salt;
}

kube::ApiResult<std::string> Passwords::password(const kube::ObjectKey& app,
                                                 const std::string& purpose,
                                                 const std::stop_token& stop) {
    auto salt = saltOf(app, stop);
    if (!salt) {
        return salt;
    }
    std::string about = app.namespace_ + "/" + app.name + "/" + purpose;
    if (!salt->empty()) {
        about += "/" + *salt;
    }
    return derive(about, stop);
}

// The text of a password has slashes, so this is no part of one.
kube::ApiResult<std::string> Passwords::keyId(const std::stop_token& stop) {
    constexpr size_t kLength = 8;
    auto id = derive("key-id", stop);
    if (id) {
        id->resize(kLength);
    }
    return id;
}

kube::ApiResult<std::string> Passwords::derive(const std::string& about,
                                               const std::stop_token& stop) {
    std::unique_lock lock(mutex_);
    if (key_.empty()) {
        // Every reconcile takes the lock, also of an application that needs no password.
        lock.unlock();
        auto key = load_(stop);
        if (!key) {
            return key;
        }
        lock.lock();
        if (key_.empty()) {
            key_ = std::move(key).value();
        }
    }
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned int length = 0;
    HMAC(EVP_sha256(), key_.data(), static_cast<int>(key_.size()),
         reinterpret_cast<const unsigned char*>(about.data()), about.size(), digest.data(),
         &length);
    return asText(digest.data(), length);
}

// The record is never cached, because `rotate` writes it without telling the operator.
kube::ApiResult<std::string> Passwords::passwordToIssue(const kube::ObjectKey& app,
                                                        const std::string& purpose,
                                                        const std::stop_token& stop) {
    if (wasRotated_) {
        const auto rotated = wasRotated_(app, purpose, stop);
        if (!rotated) {
            return std::unexpected(rotated.error());
        }
        if (*rotated) {
            return randomText();
        }
    }
    return password(app, purpose, stop);
}

kube::ApiResult<std::string> Passwords::fill(const std::string& text, const kube::ObjectKey& app,
                                             const std::stop_token& stop) {
    std::string out;
    std::map<std::string, std::string> issued;  // by purpose
    size_t done = 0;
    for (size_t at = text.find(kOpening); at != std::string::npos; at = text.find(kOpening, done)) {
        size_t begin = at + kOpening.size();
        size_t end = text.find('}', begin);
        if (end == std::string::npos) {
            break;
        }
        const auto purpose = text.substr(begin, end - begin);
        if (!issued.contains(purpose)) {
            auto value = passwordToIssue(app, purpose, stop);
            if (!value) {
                return value;
            }
            issued[purpose] = *value;
        }
        out += text.substr(done, at - done) + issued[purpose];
        done = end + 1;
    }
    return out + text.substr(done);
}

Passwords::LoadKey keyInSecret(kube::Client& client, const std::string& namespace_) {
    return [&client, namespace_](const std::stop_token& stop) -> kube::ApiResult<std::string> {
        auto there = client.get(kSecrets, {namespace_, kKeySecret}, stop);
        if (there) {
            return keyIn((*there)->json());
        }
        if (!there.error().is(kube::ErrorKind::NotFound)) {
            return std::unexpected(there.error());
        }
        auto key = randomText();
        if (!key) {
            return key;
        }
        base::Json secret{{"apiVersion", "v1"},
                          {"kind", "Secret"},
                          {"metadata",
                           {{"name", kKeySecret},
                            {"namespace", namespace_},
                            {"annotations", plan::pruneProtection()}}},
                          {"stringData", {{kField, *key}}}};
        auto made = client.create(kSecrets, secret, stop);
        if (!made && !made.error().is(kube::ErrorKind::AlreadyExists)) {
            return std::unexpected(made.error());
        }
        // Read back: another replica may have been faster, and the server encodes it.
        there = client.get(kSecrets, {namespace_, kKeySecret}, stop);
        return there ? keyIn((*there)->json()) : std::unexpected(there.error());
    };
}

}  // namespace reconcile
