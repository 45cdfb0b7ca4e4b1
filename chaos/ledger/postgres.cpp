#include "chaos/ledger/postgres.h"

#include <arpa/inet.h>
#include <libpq-fe.h>
#include <poll.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstdio>
#include <functional>
#include <map>
#include <random>
#include <vector>

#include "chaos/ledger/address.h"

namespace chaos::ledger {
namespace {

using base::SteadyTime;
using std::chrono::duration_cast;
using std::chrono::milliseconds;

// A ledger that was needed until then may still be ending.
constexpr std::chrono::seconds kAfterwards{60};

using Options = std::map<std::string, std::string>;

int left(SteadyTime deadline) {
    auto rest = duration_cast<milliseconds>(deadline - std::chrono::steady_clock::now());
    return static_cast<int>(std::clamp<int64_t>(rest.count(), 0, 60'000));
}

// The first line of what libpq or the server says: no more is needed to know what to do.
std::string said(const char* message) {
    std::string text = message == nullptr ? "" : message;
    return text.substr(0, text.find('\n'));
}

struct Reply {
    Outcome outcome = Outcome::Ok;
    std::string problem;
    int64_t rows = 0;  // that a command has changed

    bool ok() const { return outcome == Outcome::Ok; }
};

class Session {
  public:
    Session() = default;
    ~Session() { close(); }
    Session(const Session&) = delete;
    Session& operator=(const Session&) = delete;

    bool isOpen() const { return connection_ != nullptr; }
    void close() {
        PQfinish(connection_);
        connection_ = nullptr;
    }

    Reply open(const Options& options, SteadyTime deadline) {
        close();
        std::vector<const char*> names;
        std::vector<const char*> values;
        for (const auto& [name, value] : options) {
            names.push_back(name.c_str());
            values.push_back(value.c_str());
        }
        names.push_back(nullptr);
        values.push_back(nullptr);
        connection_ = PQconnectStartParams(names.data(), values.data(), 0);
        // What the server remarks is for nobody: the log has lines for programs.
        PQsetNoticeProcessor(
            connection_, [](void*, const char*) {}, nullptr);
        auto state =
            PQstatus(connection_) == CONNECTION_BAD ? PGRES_POLLING_FAILED : PGRES_POLLING_WRITING;
        while (state != PGRES_POLLING_OK) {
            if (state == PGRES_POLLING_FAILED) {
                return hangUp(Outcome::Connect, said(PQerrorMessage(connection_)));
            }
            if (!wait(state == PGRES_POLLING_READING ? POLLIN : POLLOUT, deadline)) {
                return hangUp(Outcome::Timeout, "the server does not answer");
            }
            state = PQconnectPoll(connection_);
        }
        PQsetnonblocking(connection_, 1);
        return {};
    }

    // `parameter`: $1 of the statement; null: it has none. `row` is called for each that a COPY
    // gives.
    template <class Row>
    Reply run(const std::string& statement, const char* parameter, SteadyTime deadline,
              const Row& row) {
        std::array<const char*, 1> values{parameter};
        if (PQsendQueryParams(connection_, statement.c_str(), parameter == nullptr ? 0 : 1, nullptr,
                              values.data(), nullptr, nullptr, 0) == 0) {
            return hangUp(Outcome::Broken, said(PQerrorMessage(connection_)));
        }
        if (auto sent = flush(deadline); !sent.ok()) {
            return sent;
        }
        Reply out;
        for (;;) {
            if (auto there = receive(deadline); !there.ok()) {
                return there;
            }
            auto* result = PQgetResult(connection_);
            if (result == nullptr) {
                return out;
            }
            auto status = PQresultStatus(result);
            if (status == PGRES_FATAL_ERROR || status == PGRES_BAD_RESPONSE) {
                out = {Outcome::Refused, said(PQresultErrorMessage(result)), 0};
            } else if (status == PGRES_COMMAND_OK) {
                out.rows = std::strtoll(PQcmdTuples(result), nullptr, 10);
            }
            PQclear(result);
            if (status == PGRES_COPY_OUT) {
                if (auto copied = copy(deadline, row); !copied.ok()) {
                    return copied;
                }
            }
            if (PQstatus(connection_) == CONNECTION_BAD) {
                return hangUp(Outcome::Broken, out.problem);
            }
        }
    }
    Reply run(const std::string& statement, const char* parameter, SteadyTime deadline) {
        return run(statement, parameter, deadline, [](const char*, int) {});
    }

  private:
    Reply hangUp(Outcome outcome, std::string why) {
        close();
        return {outcome, std::move(why), 0};
    }

    bool wait(int16_t events, SteadyTime deadline) const {
        pollfd one{.fd = PQsocket(connection_), .events = events, .revents = 0};
        for (;;) {
            int got = poll(&one, 1, left(deadline));
            if (got > 0 || (got < 0 && errno != EINTR)) {
                return true;  // an error is told by whoever reads next
            }
            if (got == 0) {
                return false;
            }
        }
    }

    Reply flush(SteadyTime deadline) {
        for (;;) {
            int more = PQflush(connection_);
            if (more == 0) {
                return {};
            }
            if (more < 0) {
                return hangUp(Outcome::Broken, said(PQerrorMessage(connection_)));
            }
            if (!wait(POLLOUT, deadline)) {
                return hangUp(Outcome::Timeout, "the server takes nothing in");
            }
        }
    }

    // Until the next result is there.
    Reply receive(SteadyTime deadline) {
        while (PQisBusy(connection_) != 0) {
            if (auto more = readMore(deadline); !more.ok()) {
                return more;
            }
        }
        return {};
    }

    Reply readMore(SteadyTime deadline) {
        if (!wait(POLLIN, deadline)) {
            return hangUp(Outcome::Timeout, "the server does not answer");
        }
        if (PQconsumeInput(connection_) == 0) {
            return hangUp(Outcome::Broken, said(PQerrorMessage(connection_)));
        }
        return {};
    }

    template <class Row>
    Reply copy(SteadyTime deadline, const Row& row) {
        for (;;) {
            char* text = nullptr;
            int size = PQgetCopyData(connection_, &text, 1);
            if (size > 0) {
                row(text, size);
                PQfreemem(text);
            } else if (size < 0) {
                return {};  // the result after it says whether that was all
            } else if (auto more = readMore(deadline); !more.ok()) {
                return more;
            }
        }
    }

    PGconn* connection_ = nullptr;
};

std::string valueOf(const Options& options, const char* name, const char* otherwise) {
    auto found = options.find(name);
    return found == options.end() || found->second.empty() ? otherwise : found->second;
}

// A single name: libpq takes addresses as they are, and several hosts in its own order.
bool isName(const std::string& host) {
    std::array<unsigned char, sizeof(in6_addr)> address{};
    return !host.empty() && host.find_first_of("/,") == std::string::npos &&
           inet_pton(AF_INET, host.c_str(), address.data()) != 1 &&
           inet_pton(AF_INET6, host.c_str(), address.data()) != 1;
}

std::string newTable(base::WallTime until) {
    std::array<char, 64> name{};
    std::snprintf(name.data(), name.size(), "scalableapp_ledger_%lld_%08x",
                  static_cast<long long>(
                      duration_cast<std::chrono::seconds>(until.time_since_epoch()).count()),
                  std::random_device()());
    return name.data();
}

base::Status statusOf(const Reply& reply, const char* what) {
    return reply.ok() ? base::Status() : base::fail(std::string(what) + ": " + reply.problem);
}

}  // namespace

struct Postgres::Impl {
    Options options;
    std::string table;
    std::unique_ptr<Address> address;  // empty: there is no name to ask for

    Reply open(Session& session, const std::string& name, SteadyTime deadline) const {
        auto all = options;
        all["application_name"] = name;
        if (address) {
            all["hostaddr"] = address->all();
            if (all["hostaddr"].empty()) {
                return {Outcome::Resolve, "no address is known for " + all["host"], 0};
            }
            auto count = std::count(all["hostaddr"].begin(), all["hostaddr"].end(), ',');
            auto host = all["host"];
            for (; count > 0; --count) {
                all["host"] += "," + host;
            }
        }
        return session.open(all, deadline);
    }

    // Sessions of this ledger whose names begin like that, but for the one that asks.
    static Reply endOthers(Session& session, const std::string& name, SteadyTime deadline) {
        return session.run(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
            " WHERE starts_with(application_name, $1) AND pid <> pg_backend_pid()",
            name.c_str(), deadline);
    }
};

namespace {

class PostgresLine final : public Line {
  public:
    using Open = std::function<Reply(Session&, SteadyTime)>;
    PostgresLine(Open open, const std::string& table)
        : open_(std::move(open)), insert_("INSERT INTO " + table + " VALUES ($1)") {}

    Outcome open(SteadyTime deadline) override { return open_(session_, deadline).outcome; }
    bool isOpen() const override { return session_.isOpen(); }
    Outcome write(int64_t record, SteadyTime deadline) override {
        auto reply = session_.run(insert_, std::to_string(record).c_str(), deadline);
        if (reply.ok() && reply.rows == 1) {
            return Outcome::Ok;
        }
        // It may have become a standby: who is the primary now is asked for by connecting anew.
        session_.close();
        return reply.ok() ? Outcome::Refused : reply.outcome;
    }

  private:
    Open open_;
    std::string insert_;
    Session session_;
};

}  // namespace

Postgres::Postgres(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Postgres::~Postgres() = default;

base::Result<std::unique_ptr<Postgres>> Postgres::at(const std::string& uri, base::WallTime until,
                                                     const std::string& database) {
    // Its own words about a wrong one repeat the password.
    char* words = nullptr;
    auto* parsed = PQconninfoParse(uri.c_str(), &words);
    PQfreemem(words);
    if (parsed == nullptr) {
        return base::fail("is no PostgreSQL URI: postgresql://USER:PASSWORD@HOST:5432/DATABASE");
    }
    auto impl = std::make_unique<Impl>();
    for (const auto* one = parsed; one->keyword != nullptr; ++one) {
        if (one->val != nullptr) {
            impl->options[one->keyword] = one->val;
        }
    }
    PQconninfoFree(parsed);
    if (!database.empty()) {
        impl->options["dbname"] = database;
    }
    impl->options.try_emplace("gssencmode", "disable");
    auto host = valueOf(impl->options, "host", "");
    if (isName(host) && impl->options.count("hostaddr") == 0) {
        impl->address = std::make_unique<Address>(host);
    }
    impl->table = newTable(until);
    return std::unique_ptr<Postgres>(new Postgres(std::move(impl)));
}

std::string Postgres::target() const {
    const auto& options = impl_->options;
    return "postgresql://" + valueOf(options, "host", "localhost") + ":" +
           valueOf(options, "port", "5432") + "/" + valueOf(options, "dbname", "");
}

std::string Postgres::table() const {
    return impl_->table;
}

base::Status Postgres::prepare(SteadyTime deadline) {
    Session session;
    if (auto opened = impl_->open(session, impl_->table, deadline); !opened.ok()) {
        return statusOf(opened, "cannot connect to the database");
    }
    auto now = std::chrono::system_clock::now() - kAfterwards;
    auto before =
        std::to_string(duration_cast<std::chrono::seconds>(now.time_since_epoch()).count());
    // Whoever cannot remove them can still write.
    auto removed = session.run(
        "DO $$ DECLARE old text; BEGIN FOR old IN SELECT format('%I.%I', schemaname, tablename)"
        " FROM pg_tables WHERE tableowner = current_user"
        " AND tablename ~ '^scalableapp_ledger_[0-9]{1,12}_[0-9a-f]{8}$'"
        " AND split_part(tablename, '_', 3)::bigint < " +
            before + " LOOP EXECUTE 'DROP TABLE IF EXISTS ' || old; END LOOP; END $$",
        nullptr, deadline);
    if (!session.isOpen()) {
        return statusOf(removed, "cannot remove the tables of former ledgers");
    }
    return statusOf(
        session.run("CREATE TABLE IF NOT EXISTS " + impl_->table + " (record bigint PRIMARY KEY)",
                    nullptr, deadline),
        "cannot create the ledger's table");
}

std::unique_ptr<Line> Postgres::line(int number) {
    // Ends as no other one's begins: 1 is not 10.
    auto name = impl_->table + "-" + std::to_string(number) + "-";
    bool former = false;
    return std::make_unique<PostgresLine>(
        [this, name, former](Session& session, SteadyTime deadline) mutable {
            auto reply = impl_->open(session, name, deadline);
            if (reply.ok() && former) {
                reply = Impl::endOthers(session, name, deadline);
                // A server that does not let it is one all the same.
                reply.outcome = session.isOpen() ? Outcome::Ok : reply.outcome;
            }
            former = true;
            return reply;
        },
        impl_->table);
}

base::Status Postgres::readBack(Found& present, SteadyTime deadline) {
    Session session;
    auto reply = impl_->open(session, impl_->table + "-reader", deadline);
    if (!reply.ok()) {
        return statusOf(reply, "cannot connect to the database");
    }
    reply = session.run("COPY " + impl_->table + " TO STDOUT", nullptr, deadline,
                        [&](const char* text, int size) {
                            int64_t record = -1;
                            std::from_chars(text, text + size, record);
                            present.records.add(record);
                        });
    return statusOf(reply, "cannot read the ledger's table");
}

base::Status Postgres::remove(SteadyTime deadline) {
    Session session;
    auto reply = impl_->open(session, impl_->table, deadline);
    if (reply.ok()) {
        // One that still waits for its standby would keep the table.
        Impl::endOthers(session, impl_->table, deadline);
        reply = session.isOpen()
                    ? session.run("DROP TABLE IF EXISTS " + impl_->table, nullptr, deadline)
                    : Reply{Outcome::Broken, "the server hung up", 0};
    }
    return statusOf(reply, "cannot remove the ledger's table");
}

}  // namespace chaos::ledger
