#include "reconcile/authority.h"

#include <openssl/bn.h>
#include <openssl/ec.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <memory>

namespace reconcile {
namespace {

// The CA is valid for 50 years so that it never needs renewal. The operator cannot replace the CA's
// Secret, and clients keep a copy of the certificate.
constexpr int kValidDays = 50 * 365;
constexpr long kClockSkewSeconds = 86400;
constexpr int kSerialBits = 127;

template <class Type>
using Owned = std::unique_ptr<Type, void (*)(Type*)>;

bool addExtension(X509* certificate, int id, const char* value) {
    X509V3_CTX context;
    X509V3_set_ctx(&context, certificate, certificate, nullptr, nullptr, 0);
    const Owned<X509_EXTENSION> extension(X509V3_EXT_nconf_nid(nullptr, &context, id, value),
                                          X509_EXTENSION_free);
    return extension && X509_add_ext(certificate, extension.get(), -1) == 1;
}

bool selfSign(X509* certificate, EVP_PKEY* key, const std::string& commonName) {
    const Owned<BIGNUM> serial(BN_new(), BN_free);
    auto* name = X509_get_subject_name(certificate);
    const auto* text = reinterpret_cast<const unsigned char*>(commonName.c_str());
    return serial && BN_rand(serial.get(), kSerialBits, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY) == 1 &&
           BN_to_ASN1_INTEGER(serial.get(), X509_get_serialNumber(certificate)) != nullptr &&
           X509_set_version(certificate, X509_VERSION_3) == 1 &&
           X509_gmtime_adj(X509_getm_notBefore(certificate), -kClockSkewSeconds) != nullptr &&
           X509_time_adj_ex(X509_getm_notAfter(certificate), kValidDays, 0, nullptr) != nullptr &&
           X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, text, -1, -1, 0) == 1 &&
           X509_set_issuer_name(certificate, name) == 1 && X509_set_pubkey(certificate, key) == 1 &&
           addExtension(certificate, NID_basic_constraints, "critical,CA:TRUE,pathlen:0") &&
           addExtension(certificate, NID_key_usage, "critical,keyCertSign,cRLSign") &&
           addExtension(certificate, NID_subject_key_identifier, "hash") &&
           X509_sign(certificate, key, EVP_sha256()) > 0;
}

std::string takeText(BIO* memory) {
    std::string out(BIO_ctrl_pending(memory), '\0');
    BIO_read(memory, out.data(), static_cast<int>(out.size()));
    return out;
}

}  // namespace

base::Result<Authority> newAuthority(const std::string& commonName) {
    const Owned<EVP_PKEY> key(EVP_EC_gen("P-256"), EVP_PKEY_free);
    const Owned<X509> certificate(X509_new(), X509_free);
    const Owned<BIO> certificateText(BIO_new(BIO_s_mem()), BIO_free_all);
    const Owned<BIO> keyText(BIO_new(BIO_s_mem()), BIO_free_all);
    if (!key || !certificate || !certificateText || !keyText ||
        !selfSign(certificate.get(), key.get(), commonName) ||
        PEM_write_bio_X509(certificateText.get(), certificate.get()) != 1 ||
        PEM_write_bio_PrivateKey(keyText.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) !=
            1) {
        return base::fail("OpenSSL could not create the CA " + commonName);
    }
    return Authority{.certificate = takeText(certificateText.get()),
                     .key = takeText(keyText.get())};
}

}  // namespace reconcile
