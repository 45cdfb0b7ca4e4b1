// A publisher, a worker, and a ledger of both, for tests of the message queue. All of them find it by
// QUEUE_URL.
//
//   queue-client publish orders --count 500
//   queue-client work orders --milliseconds 200
//   queue-client ledger orders --seconds 60      // one line of JSON: what was confirmed, and is lost
//   queue-client reject orders --count 30        // gives back a message that often
//   queue-client declare orders --durable
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <atomic>
#include <csignal>
#include <cstdlib>
#include <ctime>
#include <iostream>
#include <map>
#include <mutex>
#include <thread>
#include <vector>

#include "e2e/queue/client.h"

namespace {

using namespace std::chrono_literals;
using queue_client::Client;
using Clock = std::chrono::steady_clock;

volatile std::sig_atomic_t gStop = 0;

double seconds(Clock::duration time) {
    return std::chrono::duration<double>(time).count();
}

// Over many connections at once: each waits for a confirmation before it sends the next.
int publish(const std::string& url, const std::string& queue, int count) {
    constexpr int kConnections = 16;
    std::atomic<int> next = 0;
    std::atomic<int> failures = 0;
    std::once_flag first;
    std::vector<std::thread> publishers;
    for (int i = 0; i < std::min(kConnections, count); ++i) {
        publishers.emplace_back([&] {
            Client client(url);
            for (int number = next++; number < count && failures < 1000; number = next++) {
                while (!client.publish(queue, std::to_string(number)) && ++failures < 1000) {
                    std::this_thread::sleep_for(100ms);
                }
                std::call_once(first,
                               [] { std::cout << "first at " << std::time(nullptr) << std::endl; });
            }
        });
    }
    for (auto& publisher : publishers) {
        publisher.join();
    }
    std::cout << "published " << count << " after " << failures << " failures" << std::endl;
    return failures < 1000 ? 0 : 1;
}

// Told to go, it finishes what it has.
int work(const std::string& url, const std::string& queue, std::chrono::milliseconds time) {
    Client client(url);
    while (gStop == 0) {
        if (auto message = client.next(queue, 500ms)) {
            std::this_thread::sleep_for(time);
            std::cout << (client.confirm(*message) ? "done " : "again ") << message->body
                      << std::endl;
        }
    }
    return 0;
}

// Fails when the message stops coming before it was given back `count` times.
int reject(const std::string& url, const std::string& queue, int count) {
    Client client(url);
    for (int i = 0; i < count; ++i) {
        auto message = client.next(queue, 30s);
        if (!message || !client.reject(*message)) {
            std::cerr << "no message after " << i << " deliveries\n";
            return 1;
        }
    }
    return 0;
}

// Every message has an id. One that was confirmed and is never handed out is lost.
class Ledger {
  public:
    Ledger(std::string url, std::string queue) : url_(std::move(url)), queue_(std::move(queue)) {}

    int run(std::chrono::seconds time, int publishers, int consumers) {
        last_ = Clock::now();
        auto until = last_ + time;
        std::vector<std::thread> writers;
        std::vector<std::thread> readers;
        for (int i = 0; i < publishers; ++i) {
            writers.emplace_back([this, i, until] { write(std::to_string(i), until); });
        }
        for (int i = 0; i < consumers; ++i) {
            readers.emplace_back([this] { read(); });
        }
        for (auto& writer : writers) {
            writer.join();
        }
        for (auto end = Clock::now() + 60s; lost() > 0 && Clock::now() < end;) {
            std::this_thread::sleep_for(200ms);
        }
        done_ = true;
        for (auto& reader : readers) {
            reader.join();
        }
        int missing = lost();
        std::cout << "{\"confirmed\":" << confirmed_.size() << ",\"lost\":" << missing
                  << ",\"doubled\":" << doubled_ << ",\"longestGapSeconds\":" << seconds(gap_)
                  << ",\"slowestSeconds\":" << seconds(slowest_) << "}" << std::endl;
        return missing == 0 ? 0 : 1;
    }

  private:
    void write(const std::string& name, Clock::time_point until) {
        Client client(url_);
        for (int i = 0; Clock::now() < until; ++i) {
            std::string id = name + "-" + std::to_string(i);
            auto begin = Clock::now();
            while (!client.publish(queue_, id)) {
                std::this_thread::sleep_for(50ms);
            }
            note(id, begin);
            std::this_thread::sleep_for(5ms);
        }
    }

    void note(const std::string& id, Clock::time_point begin) {
        const std::lock_guard lock(mutex_);
        auto now = Clock::now();
        confirmed_.push_back(id);
        slowest_ = std::max(slowest_, now - begin);
        gap_ = std::max(gap_, now - last_);
        last_ = now;
    }

    void read() {
        Client client(url_);
        while (!done_) {
            if (auto message = client.next(queue_, 200ms)) {
                {
                    const std::lock_guard lock(mutex_);
                    doubled_ += ++seen_[message->body] > 1 ? 1 : 0;
                }
                client.confirm(*message);
            }
        }
    }

    int lost() {
        const std::lock_guard lock(mutex_);
        return static_cast<int>(
            std::count_if(confirmed_.begin(), confirmed_.end(),
                          [&](const std::string& id) { return !seen_.contains(id); }));
    }

    std::string url_;
    std::string queue_;
    std::atomic<bool> done_ = false;
    std::mutex mutex_;
    std::vector<std::string> confirmed_;
    std::map<std::string, int> seen_;
    int doubled_ = 0;
    Clock::time_point last_;
    Clock::duration gap_{};  // without any confirmation
    Clock::duration slowest_{};
};

}  // namespace

int main(int argc, char** argv) {
    std::signal(SIGTERM, [](int) { gStop = 1; });
    const char* url = std::getenv("QUEUE_URL");
    if (url == nullptr) {
        std::cerr
            << "queue-client: QUEUE_URL is not set; it looks like amqp://user:password@host\n";
        return 2;
    }
    CLI::App app("A publisher, a worker and a ledger for tests of the message queue");
    app.require_subcommand(1);
    std::string queue;
    int count = 1;
    int milliseconds = 0;
    int time = 60;
    auto* publishing = app.add_subcommand("publish", "Publishes, and waits for each confirmation");
    publishing->add_option("--count", count, "Messages");
    auto* working = app.add_subcommand("work", "Works on one message after the other");
    working->add_option("--milliseconds", milliseconds, "What each of them takes");
    auto* keeping = app.add_subcommand("ledger", "Publishes and reads, and tells what is lost");
    keeping->add_option("--seconds", time, "For so long");
    auto* rejecting = app.add_subcommand("reject", "Gives a message back, again and again");
    rejecting->add_option("--count", count, "How often");
    bool durable = false;
    bool locator = false;
    auto* declaring = app.add_subcommand("declare", "Declares a queue without a queue type");
    declaring->add_flag("--durable", durable, "As a durable one");
    declaring->add_flag("--locator", locator, "With x-queue-master-locator");
    for (auto* command : {publishing, working, keeping, rejecting, declaring}) {
        command->add_option("queue", queue, "Name of the queue")->required();
    }
    CLI11_PARSE(app, argc, argv);
    if (publishing->parsed()) {
        return publish(url, queue, count);
    }
    if (rejecting->parsed()) {
        return reject(url, queue, count);
    }
    if (declaring->parsed()) {
        return Client(url).declare(queue, durable, locator) ? 0 : 1;
    }
    return working->parsed() ? work(url, queue, std::chrono::milliseconds(milliseconds))
                             : Ledger(url, queue).run(std::chrono::seconds(time), 6, 3);
}
