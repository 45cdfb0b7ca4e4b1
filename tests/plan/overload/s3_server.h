// A real versitygw on loopback with the buckets `uploads` and `other`, and browser requests for it.
#pragma once

#include <memory>
#include <string>

#include "e2e/support/process.h"
#include "plan/own_port.h"

namespace plan_test {

class S3Server {
  public:
    S3Server();
    ~S3Server();
    S3Server(const S3Server&) = delete;
    S3Server& operator=(const S3Server&) = delete;

    int port() const { return port_; }
    // Returns the content of a file such as "uploads/a.txt"; empty if it does not exist.
    std::string content(const std::string& file) const;

  private:
    OwnPort port_;
    std::string folder_;
    std::unique_ptr<e2e::Background> process_;
};

// Returns a presigned path and query. `path` must already be percent-encoded.
std::string signedLink(const std::string& method, const std::string& path,
                       const std::string& host = "shop");

inline constexpr const char* kFormType = "Content-Type: multipart/form-data; boundary=part\r\n";

// The body of a signed form that stores `content` in the bucket `uploads`.
std::string signedForm(const std::string& key, const std::string& content);

// A request whose body the test sends at its own pace.
class Upload {
  public:
    // `head` has the request line and the headers, except Content-Length and Connection.
    Upload(int port, const std::string& head, size_t bytes);
    ~Upload();
    Upload(const Upload&) = delete;
    Upload& operator=(const Upload&) = delete;

    void write(const std::string& bytes) const;
    // Waits for the response and returns its status, or 0 if none came.
    int status() const;

  private:
    int fd_;
};

}  // namespace plan_test
