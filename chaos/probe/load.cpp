#include "chaos/probe/load.h"

#include <algorithm>
#include <limits>
#include <utility>

#include <atomic>
#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <deque>
#include <map>
#include <optional>

#include "base/text.h"
#include "chaos/probe/pile_up.h"
#include "chaos/probe/ramp.h"
#include "chaos/probe/redirects.h"
#include "chaos/probe/response.h"
#include "chaos/probe/tallies.h"
#include "chaos/probe/turns.h"

namespace chaos::probe {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using asio::ip::tcp;

using Steady = std::chrono::steady_clock;
using Micros = std::chrono::microseconds;

// Beast 1.74 takes the absence of a limit for one of nothing, where the head comes alone.
constexpr auto kNoLimit = std::numeric_limits<uint64_t>::max();

// Beast's default is too small for a response with several cookies and a Content-Security-Policy.
constexpr uint32_t kMaxHeaderSize = 32'768;

// The longest that a node tracks a connection whose packets are not acknowledged, by default.
constexpr auto kPortRest = std::chrono::minutes(5);
// In a long outage at a high rate, most ports rest.
constexpr int kMostPortsSkipped = 16;

// A connection that breaks sooner may have been closed before the server took the request.
constexpr auto kInProgress = std::chrono::milliseconds(200);
constexpr unsigned kBadGateway = 502;

// SearchedBody as a body type of Beast.
struct Discarded {
    using value_type = SearchedBody;
    class reader {
      public:
        template <bool isRequest, class Fields>
        reader(http::header<isRequest, Fields>&, value_type& body) : body_(body) {}
        void init(const boost::optional<uint64_t>&, beast::error_code& error) { error = {}; }
        template <class Buffers>
        size_t put(const Buffers& buffers, beast::error_code& error) {
            error = {};
            for (const auto buffer : beast::buffers_range_ref(buffers)) {
                body_.add({static_cast<const char*>(buffer.data()), buffer.size()});
            }
            return beast::buffer_bytes(buffers);
        }
        void finish(beast::error_code& error) { error = {}; }

      private:
        value_type& body_;
    };
};

struct Connection {
    explicit Connection(asio::io_context& io) : stream(io) {}
    beast::tcp_stream stream;
    beast::flat_buffer buffer;
    bool used = false;  // carried an answer before
    uint16_t port = 0;  // the local one
};
using ConnectionPtr = std::unique_ptr<Connection>;

// The side that closes first cannot use the port for a minute, and the probe would run out of ports.
void closeAfterTheServer(const std::shared_ptr<Connection>& connection) {
    connection->stream.expires_after(std::chrono::seconds(1));
    connection->stream.async_read_some(connection->buffer.prepare(1),
                                       [connection](beast::error_code, size_t) {});
}

}  // namespace

struct Load::Impl {
    struct Request;

    Impl(LoadOptions given, Recorder& sink, const base::Clock& time)
        : options(std::move(given)), recorder(sink), clock(time), resolver(io), due(io), tick(io) {
        message = messageOf(options.path, options.headers, options.exchange);
        if (!options.journeys.empty()) {
            const auto micros = std::chrono::duration_cast<Micros>(clock.wall().time_since_epoch());
            journeys.emplace(options.journeys, options.headers, std::to_string(micros.count()),
                             recorder);
        }
    }

    http::request<http::string_body> messageOf(const std::string& path, const Headers& headers,
                                               const Exchange& exchange) const {
        http::request<http::string_body> out;
        out.method_string(exchange.method);
        out.body() = exchange.body;
        out.prepare_payload();
        out.target(path);
        out.set(http::field::host, options.port == 80
                                       ? options.host
                                       : options.host + ":" + std::to_string(options.port));
        out.set(http::field::user_agent, "scalableapp-probe");
        for (const auto& [name, value] : headers) {
            out.set(name, value);
        }
        return out;
    }

    Micros since(Steady::time_point time) const {
        return std::chrono::duration_cast<Micros>(time - start);
    }
    Micros intendedOf(int64_t index) const {
        if (options.stepSeconds > 0) {
            return dueInRamp(index, options.requestsPerSecond, options.stepSeconds);
        }
        return Micros(index * 1'000'000 / options.requestsPerSecond);
    }

    void resolve(const std::function<void()>& then = {});
    void schedule();
    void launchDue();
    void launchSteps();
    void noteLateness(Micros now);
    void everySecond();
    void finishWhenDrained();

    LoadOptions options;
    Recorder& recorder;
    const base::Clock& clock;
    asio::io_context io{1};
    tcp::resolver resolver;
    asio::steady_timer due;
    asio::steady_timer tick;
    http::request<http::string_body> message;
    // Of the last good answer. A name may stand for many pods.
    Turns<tcp::endpoint> addresses;
    std::deque<ConnectionPtr> idle;
    std::map<uint16_t, Steady::time_point> restingUntil;  // local ports; load.h says why
    size_t kept = 0;  // kept-alive connections open, idle or busy
    Steady::time_point start;
    int64_t next = 0;
    int64_t launched = 0;
    int64_t inFlight = 0;
    std::optional<Journeys> journeys;
    std::map<std::string, PileUp> pileUps;  // by step
    bool launchingSteps = false;
    std::atomic<bool> stopped = false;
    bool over = false;
};

// One request from its intended start to its outcome; keeps itself alive through its handlers.
struct Load::Impl::Request : std::enable_shared_from_this<Load::Impl::Request> {
    Request(Impl& owner, Micros at, std::optional<Journeys::Call> step)
        : load(owner),
          intended(at),
          deadline(owner.start + intended + (step ? step->timeout : owner.options.timeout)),
          alone(owner.options.newConnectionEvery > 0 &&
                owner.launched++ % owner.options.newConnectionEvery == 0),
          call(std::move(step)),
          pileUp(owner.pileUps[call ? call->step : ""]) {
        if (call) {
            call->request.exchange.fallbackStatus = load.options.exchange.fallbackStatus;
            call->request.exchange.fallbackBody = load.options.exchange.fallbackBody;
        }
        alone = alone || exchange().method == "POST" || exchange().method == "PATCH";
    }

    const Exchange& exchange() const {
        return call ? call->request.exchange : load.options.exchange;
    }

    void begin() {
        ++load.inFlight;
        if (load.addresses.empty()) {
            finish(Outcome::Resolve);
            return;
        }
        if (!alone) {
            take();
        }
        if (connection) {
            write();
        } else {
            connect();
        }
    }

    void take() {
        if (load.kept < load.options.keptConnections || load.idle.empty()) {
            return;
        }
        connection = std::move(load.idle.front());
        load.idle.pop_front();
    }

    void connect() {
        connection = std::make_unique<Connection>(load.io);
        if (!alone) {
            ++load.kept;
        }
        connection->stream.expires_at(deadline);
        connection->stream.async_connect(
            load.addresses.next(),
            [self = shared_from_this()](beast::error_code error, const auto&) {
                self->connected(error);
            });
        // The kernel has chosen the port by now.
        beast::error_code ignored;
        connection->port = connection->stream.socket().local_endpoint(ignored).port();
        skipsPort = mustSkipPort();
        if (skipsPort) {
            connection->stream.socket().close(ignored);
        }
    }

    bool mustSkipPort() {
        const auto resting = load.restingUntil.find(connection->port);
        return resting != load.restingUntil.end() && Steady::now() < resting->second &&
               portsSkipped++ < kMostPortsSkipped;
    }

    void connected(beast::error_code error) {
        // A timeout frees its port before its handler runs, so the port may rest only by now.
        skipsPort = skipsPort || (!error && mustSkipPort());
        if (!error && !skipsPort) {
            beast::error_code ignored;
            connection->stream.socket().set_option(tcp::no_delay(true), ignored);
            write();
            return;
        }
        // The SYN of a skipped port has renewed the node's entry.
        if (skipsPort || error != asio::error::connection_refused) {
            restPort();
        }
        drop();
        if (skipsPort) {
            connect();
        } else {
            finish(error == beast::error::timeout ? Outcome::Timeout : Outcome::Connect);
        }
    }

    void restPort() { load.restingUntil[connection->port] = Steady::now() + kPortRest; }

    void write() {
        connection->stream.expires_at(deadline);
        message = call ? load.messageOf(call->request.path, call->request.headers, exchange())
                       : load.message;
        message.version(11);
        message.keep_alive(!alone);
        http::async_write(connection->stream, message,
                          [self = shared_from_this()](beast::error_code error, size_t) {
                              if (error) {
                                  self->broken(error);
                              } else {
                                  self->read();
                              }
                          });
    }

    void read() {
        parser.emplace();
        parser->get().body().missing = exchange().expectBody;
        parser->get().body().headSize =
            std::max(exchange().fallbackBody.size() + 1, call ? call->request.bodyBytes : 0);
        parser->header_limit(kMaxHeaderSize);
        parser->body_limit(kNoLimit);  // the deadline is its limit
        http::async_read(connection->stream, connection->buffer, *parser,
                         [self = shared_from_this()](beast::error_code error, size_t) {
                             if (error) {
                                 self->broken(error);
                             } else if (self->parser->get().result_int() < 200) {
                                 self->connection->used = false;  // the server has the request
                                 self->read();
                             } else {
                                 self->answered();
                             }
                         });
    }

    void answered() {
        const auto outcome = outcomeOf(static_cast<int>(parser->get().result_int()),
                                       parser->get()[http::field::cache_control] == "no-store",
                                       parser->get().body(), exchange());
        reply.status = parser->get().result_int();
        if (call) {
            reply.body = std::move(parser->get().body().head);
            for (const auto& field : parser->get()) {
                reply.headers.emplace_back(base::lowerCase(std::string(field.name_string())),
                                           std::string(field.value()));
            }
        }
        if (alone) {
            closeAfterTheServer(std::move(connection));
        }
        // More than are to be kept were opened while all were busy.
        if (!alone && parser->keep_alive() && load.kept <= load.options.keptConnections) {
            connection->used = true;
            connection->stream.expires_never();
            load.idle.push_back(std::move(connection));
        } else {
            drop();
        }
        finish(outcome);
    }

    void broken(beast::error_code error) {
        bool stale = connection->used && !reconnected && !(parser && parser->got_some());
        if (error == beast::error::timeout) {
            restPort();
        }
        drop();
        if (error == beast::error::timeout) {
            finish(Outcome::Timeout);
        } else if (stale) {
            reconnected = true;
            load.recorder.reconnected(intended);
            connect();
        } else {
            finish(Outcome::Broken);
        }
    }

    void drop() {
        connection.reset();
        if (!alone) {
            --load.kept;
        }
    }

    void finish(Outcome outcome) {
        auto now = Steady::now();
        // Answered, but after the visitor has gone.
        if (outcome == Outcome::Ok && now > deadline) {
            outcome = Outcome::Timeout;
        }
        std::optional<Outcome> judged = outcome;
        if (call && load.journeys) {
            reply.outcome = outcome;
            judged = load.journeys->finished(*call, reply, load.since(now), load.clock.wall());
        } else if (outcome == Outcome::Ok && isRedirect(reply.status)) {
            load.recorder.tally(intended, kUncheckedRedirects, false);
        }
        if (judged) {
            record(*judged, now);
        }
        --load.inFlight;
        load.launchSteps();
        load.finishWhenDrained();
    }

    void record(Outcome outcome, Steady::time_point now) {
        const auto took = std::chrono::duration_cast<Micros>(now - sentAt);
        if ((outcome == Outcome::Broken || reply.status == kBadGateway) && took >= kInProgress) {
            load.recorder.tally(intended, kCutOff, false);
        }
        if (pileUp.finished(numberInStep, outcome == Outcome::Ok, took, load.since(now))) {
            load.recorder.tally(intended, kPiledUp, false);
        }
        if (reply.status != 0 && outcome != Outcome::Ok && outcome != Outcome::Timeout) {
            load.recorder.answeredWith(intended, reply.status);
        }
        load.recorder.finished(intended, outcome, load.since(now) - intended);
    }

    Impl& load;
    Micros intended;
    Steady::time_point deadline;
    bool alone;
    std::optional<Journeys::Call> call;
    PileUp& pileUp;
    int64_t numberInStep = pileUp.begun();
    Steady::time_point sentAt = Steady::now();
    Reply reply;  // without a journey, only its status
    bool reconnected = false;
    bool skipsPort = false;
    int portsSkipped = 0;
    ConnectionPtr connection;
    http::request<http::string_body> message;

    std::optional<http::response_parser<Discarded>> parser;
};

void Load::Impl::resolve(const std::function<void()>& then) {
    const auto& host = options.host;  // a URL has an IPv6 address in brackets
    resolver.async_resolve(
        host.starts_with('[') ? host.substr(1, host.size() - 2) : host,
        std::to_string(options.port),
        [this, then](beast::error_code error, tcp::resolver::results_type found) {
            // The last good address stays in use: visitors have caches as well.
            if (!error) {
                addresses.set({found.begin(), found.end()});
            }
            if (then) {
                then();
            }
        });
}

// Whoever wakes first after a pause of the whole process says so, before any second is written and
// whether or not answers were waiting that nobody fetched in time.
void Load::Impl::noteLateness(Micros now) {
    if (!over && now > intendedOf(next)) {
        recorder.late(now - intendedOf(next));
    }
}

void Load::Impl::launchDue() {
    auto now = since(Steady::now());
    noteLateness(now);
    auto end = std::chrono::duration_cast<Micros>(options.duration);
    while (!over) {
        auto intended = intendedOf(next);
        if (intended >= end || stopped) {
            over = true;
            break;
        }
        if (intended > now) {
            schedule();
            return;
        }
        ++next;
        recorder.sent(intended, since(Steady::now()) - intended);
        if (journeys) {
            journeys->due(intended);
            launchSteps();
        } else {
            std::make_shared<Request>(*this, intended, std::nullopt)->begin();
        }
    }
    finishWhenDrained();
}

void Load::Impl::launchSteps() {
    // A request that fails at once calls this again.
    if (!journeys || std::exchange(launchingSteps, true)) {
        return;
    }
    while (auto call = journeys->next(since(Steady::now()))) {
        const auto intended = call->intended;
        std::make_shared<Request>(*this, intended, std::move(call))->begin();
    }
    launchingSteps = false;
}

void Load::Impl::schedule() {
    due.expires_at(start + intendedOf(next));
    due.async_wait([this](beast::error_code) { launchDue(); });
}

void Load::Impl::everySecond() {
    auto woke = since(Steady::now());
    noteLateness(woke);
    // A second is not over while a request that belongs to it is still to be sent.
    recorder.flush(std::min(woke, intendedOf(next)), clock.wall());
    if (over && inFlight == 0) {
        return;
    }
    resolve();
    auto now = std::chrono::duration_cast<std::chrono::seconds>(since(Steady::now()));
    // A little after the second: answers that are on their way then do not hold the line back.
    tick.expires_at(start + now + std::chrono::milliseconds(1050));
    tick.async_wait([this](beast::error_code error) {
        if (!error) {
            everySecond();
        }
    });
}

void Load::Impl::finishWhenDrained() {
    if (!over || inFlight > 0 || launchingSteps) {
        return;
    }
    tick.cancel();
    due.cancel();
    resolver.cancel();
    idle.clear();
}

Load::Load(LoadOptions options, Recorder& recorder, const base::Clock& clock)
    : impl_(std::make_unique<Impl>(std::move(options), recorder, clock)) {}
Load::~Load() = default;

void Load::run(const std::function<void(base::WallTime)>& onStart) {
    impl_->resolve([&] {
        impl_->start = Steady::now();
        if (onStart) {
            onStart(impl_->clock.wall());
        }
        impl_->everySecond();
        impl_->launchDue();
    });
    impl_->io.run();
    impl_->recorder.finish(impl_->clock.wall());
}

void Load::stop() {
    impl_->stopped = true;
    asio::post(impl_->io, [this] { impl_->due.cancel(); });
}

}  // namespace chaos::probe
