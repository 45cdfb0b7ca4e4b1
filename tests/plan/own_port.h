// Reserved loopback ports for the servers and stubs that a test starts.
#pragma once

#include <netinet/in.h>

#include <string>

namespace plan_test {

sockaddr_in loopback(int port, const std::string& address = "127.0.0.1");
// Returns the port to which a socket is bound.
int portOf(int fd);

// A loopback port that stays reserved while this object lives. HAProxy and nginx can still listen
// on it. Without the reservation, two HAProxys could get one port and silently share its traffic.
class OwnPort {
  public:
    OwnPort();
    ~OwnPort();
    OwnPort(const OwnPort&) = delete;
    OwnPort& operator=(const OwnPort&) = delete;

    operator int() const { return number_; }
    // Returns the socket that is bound to the port. The caller may listen() on it.
    int fd() const { return fd_; }

  private:
    int fd_ = -1;
    int number_ = 0;
};

}  // namespace plan_test
