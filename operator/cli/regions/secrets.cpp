#include "cli/regions/secrets.h"

#include <openssl/hmac.h>

#include <array>

#include "kube/encoding.h"
#include "plan/common/filled.h"
#include "plan/stateful/secrets.h"

namespace cli::regions {
namespace {

std::string valueIn(const base::Json& secret, const std::string& key) {
    return kube::base64Decode(base::textAt(secret, "/data/" + key)).value_or("");
}

base::Json emptyCopyOf(const base::Json& secret, const std::string& name,
                       const std::string& peerNamespace) {
    return {{"apiVersion", "v1"},
            {"kind", "Secret"},
            {"metadata",
             {{"name", name},
              {"namespace", peerNamespace},
              {"labels", secret.at("metadata").value("labels", base::Json::object())},
              {"annotations", plan::pruneProtection()}}},
            {"data", base::Json::object()}};
}

// Derives the connection pooler's database password in the same way as operator/patroni/logins.py,
// so that adding a second region does not change that password.
std::string poolersPassword(const std::string& agentPassword) {
    constexpr std::array<unsigned char, 10> kUser{'a', 'p', 'p', '_', 'p', 'o', 'o', 'l', 'e', 'r'};
    constexpr std::string_view kDigits = "0123456789abcdef";
    std::array<unsigned char, 32> digest{};
    HMAC(EVP_sha256(), agentPassword.data(), static_cast<int>(agentPassword.size()), kUser.data(),
         kUser.size(), digest.data(), nullptr);
    std::string out;
    for (const unsigned byte : digest) {
        out += {kDigits[byte >> 4U], kDigits[byte & 15U]};
    }
    return out;
}

}  // namespace

base::Result<base::Json> loginForPeer(const base::Json& secret, const std::string& peerNamespace) {
    const auto name = base::textAt(secret, "/metadata/name");
    if (base::at(secret, "/data/rotation") != nullptr) {
        return base::fail("the Secret " + name + " is being rotated: finish `rotate` first");
    }
    auto out = emptyCopyOf(secret, name, peerNamespace);
    const auto data = secret.value("data", base::Json::object());
    for (const auto& [key, encoded] : data.items()) {
        auto value = kube::base64Decode(encoded.get<std::string>()).value_or("");
        plan::fillIn(value, "." + base::textAt(secret, "/metadata/namespace") + ".svc",
                     "." + peerNamespace + ".svc");
        out["data"][key] = kube::base64Encode(value);
    }
    return out;
}

base::Result<base::Json> sharedPasswords(const base::Json& secret, const std::string& name,
                                         const std::string& peerNamespace) {
    auto out = emptyCopyOf(secret, name, peerNamespace);
    for (const std::string key : {"replication", "rewind", "pooler"}) {
        auto value = valueIn(secret, key);
        if (const auto agent = valueIn(secret, "patroni"); key == "pooler" && !agent.empty()) {
            value = poolersPassword(agent);
        }
        if (value.empty()) {
            return base::fail("the Secret " + base::textAt(secret, "/metadata/name") +
                              " has no key `" + key + "`: restore it");
        }
        out["data"][key] = kube::base64Encode(value);
    }
    return out;
}

}  // namespace cli::regions
