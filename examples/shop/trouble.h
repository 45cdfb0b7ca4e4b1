// Injects errors and delays on request, and counts the requests that reach this pod. It is used to
// test the load balancer's circuit breaker, bulkhead, retries and balancing.
//
//   trouble.set("errors=60&delay=200");   // POST /trouble?errors=60&delay=200
//   shop::Trouble::Visit visit(trouble);  // lives as long as one request
//   wait(trouble.delay());
//   answer(visit.fails() ? 500 : 200);
//   trouble.counts();                     // GET /counts: {"requests":1,"mostAtOnce":1}
//
// Errors are spread evenly: with errors=60, exactly three of five requests fail. Only the server's
// thread may use this class.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string_view>

#include "shop/routes.h"

namespace shop {

class Trouble {
  public:
    explicit Trouble(int errorPercent = 0) : errorPercent_(errorPercent) {}

    // Sets the error rate and the delay. An omitted parameter is reset to zero. An invalid query
    // returns 400 and changes nothing.
    Response set(std::string_view query);
    // Returns the total number of requests, and the peak concurrency since the previous call.
    Response counts();
    std::chrono::milliseconds delay() const { return delay_; }

    class Visit {
      public:
        explicit Visit(Trouble& trouble);
        ~Visit();
        Visit(const Visit&) = delete;
        Visit& operator=(const Visit&) = delete;
        bool fails() const { return fails_; }

      private:
        Trouble& trouble_;
        bool fails_;
    };

  private:
    bool nextFails();

    int errorPercent_ = 0;
    int owed_ = 0;  // accumulated error percentage; a request fails at each 100
    std::chrono::milliseconds delay_{0};
    int64_t requests_ = 0;
    int64_t atOnce_ = 0;
    int64_t mostAtOnce_ = 0;
};

}  // namespace shop
