#include "shop/stores/bucket.h"

#include <curl/curl.h>

#include <algorithm>
#include <cctype>
#include <memory>
#include <utility>

#include "shop/stores/presign.h"

namespace shop {
namespace {

constexpr long kConnectSeconds = 3;
constexpr long kLookupSeconds = 5;  // short, because a visitor waits for the lookup
// The transfer timeout. It is shorter than the broker's heartbeat interval, because a worker sends
// no heartbeats during a transfer.
constexpr long kTransferSeconds = 10;
constexpr std::size_t kLongestErrorBody = 64UL * 1024;

std::string hostOf(const std::string& url) {
    const auto begin = url.find("://") + 3;
    return url.substr(begin, url.find('/', begin) - begin);
}

// Removes trailing slashes and a default port. Clients omit that port from the Host header, which
// the signature covers.
std::string normalized(std::string url) {
    while (url.ends_with('/')) {
        url.pop_back();
    }
    const std::string origin = Bucket::originOf(url);
    const std::string_view port = url.starts_with("https:") ? ":443" : ":80";
    return origin.ends_with(port) ? url.erase(origin.size() - port.size(), port.size()) : url;
}

BucketAccess normalized(BucketAccess access) {
    access.endpoint = normalized(access.endpoint);
    access.url = normalized(access.url);
    return access;
}

bool isInsideTheCluster(const std::string& url) {
    const std::string host = hostOf(url);
    return host.substr(0, host.find(':')).ends_with(".svc");
}

struct Transfer {
    std::unique_ptr<CURL, void (*)(CURL*)> curl{curl_easy_init(), curl_easy_cleanup};
    std::size_t mostBytes = kLongestErrorBody;
    std::string received = {};
    bool tooLarge = false;

    static std::size_t receive(char* data, std::size_t /*one*/, std::size_t size, void* self) {
        auto& transfer = *static_cast<Transfer*>(self);
        transfer.tooLarge = transfer.received.size() + size > transfer.mostBytes;
        if (transfer.tooLarge) {
            return 0;
        }
        transfer.received.append(data, size);
        return size;
    }

    template <class Value>
    void set(CURLoption option, Value value) {
        curl_easy_setopt(curl.get(), option, value);
    }

    Bucket::Outcome run(const std::string& url, long seconds) {
        set(CURLOPT_URL, url.c_str());
        set(CURLOPT_NOSIGNAL, 1L);
        if (isInsideTheCluster(url)) {
            set(CURLOPT_PROXY, "");
        }
        set(CURLOPT_CONNECTTIMEOUT, kConnectSeconds);
        set(CURLOPT_TIMEOUT, seconds);
        set(CURLOPT_WRITEFUNCTION, &Transfer::receive);
        set(CURLOPT_WRITEDATA, this);
        const CURLcode result = curl_easy_perform(curl.get());
        long status = 0;
        curl_easy_getinfo(curl.get(), CURLINFO_RESPONSE_CODE, &status);
        if (status / 100 != 2) {
            return status == 404 ? Bucket::Outcome::Missing : Bucket::Outcome::Lost;
        }
        if (tooLarge) {
            return Bucket::Outcome::TooLarge;
        }
        return result == CURLE_OK ? Bucket::Outcome::Done : Bucket::Outcome::Lost;
    }
};

}  // namespace

Bucket::Bucket(BucketAccess access) : access_(normalized(std::move(access))) {
    curl_global_init(CURL_GLOBAL_DEFAULT);
}

bool Bucket::understands(const std::string& url) {
    return (url.starts_with("http://") || url.starts_with("https://")) && !hostOf(url).empty() &&
           std::ranges::all_of(url, [](char c) {
               return std::isalnum(static_cast<unsigned char>(c)) != 0 ||
                      std::string_view("-._:/[]").contains(c);
           });
}

std::string Bucket::originOf(const std::string& url) {
    return url.substr(0, url.find('/', url.find("://") + 3));
}

std::string Bucket::ownUrl(const char* method, const std::string& key) const {
    const std::string origin = originOf(access_.endpoint);
    return origin + presigned(access_, {.method = method,
                                        .host = hostOf(origin),
                                        .path = access_.endpoint.substr(origin.size()) + "/" +
                                                access_.name + "/" + key});
}

// An application without a host name has no public BUCKET_URL. Its load balancer still serves the
// bucket, so the link is relative to the host that the browser used to reach the shop.
std::string Bucket::link(const char* method, const std::string& key, std::string_view host,
                         std::size_t bytes) const {
    const std::string origin = originOf(access_.url);
    const bool relative = isInsideTheCluster(origin);
    return (relative ? "" : origin) +
           presigned(access_, {.method = method,
                               .host = relative ? std::string(host) : hostOf(origin),
                               .path = access_.url.substr(origin.size()) + "/" + key,
                               .bytes = bytes});
}

std::string Bucket::downloadLink(const std::string& key, std::string_view host) const {
    return link("GET", key, host, 0);
}

std::string Bucket::uploadLink(const std::string& key, std::string_view host,
                               std::size_t bytes) const {
    return link("PUT", key, host, bytes);
}

Bucket::Outcome Bucket::find(const std::string& key) const {
    Transfer transfer;
    transfer.set(CURLOPT_NOBODY, 1L);
    return transfer.run(ownUrl("HEAD", key), kLookupSeconds);
}

Bucket::File Bucket::get(const std::string& key, std::size_t mostBytes) const {
    Transfer transfer{.mostBytes = mostBytes};
    const Outcome outcome = transfer.run(ownUrl("GET", key), kTransferSeconds);
    return {.outcome = outcome, .bytes = std::move(transfer.received)};
}

Bucket::Outcome Bucket::put(const std::string& key, const std::string& bytes,
                            const std::string& type) const {
    const std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers(
        curl_slist_append(nullptr, ("Content-Type: " + type).c_str()), curl_slist_free_all);
    Transfer transfer;
    transfer.set(CURLOPT_CUSTOMREQUEST, "PUT");
    transfer.set(CURLOPT_HTTPHEADER, headers.get());
    transfer.set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(bytes.size()));
    transfer.set(CURLOPT_POSTFIELDS, bytes.data());
    return transfer.run(ownUrl("PUT", key), kTransferSeconds);
}

Bucket::Outcome Bucket::remove(const std::string& key) const {
    Transfer transfer;
    transfer.set(CURLOPT_CUSTOMREQUEST, "DELETE");
    return transfer.run(ownUrl("DELETE", key), kLookupSeconds);
}

}  // namespace shop
