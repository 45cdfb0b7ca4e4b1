#include "api/queue.h"

#include <algorithm>
#include <array>
#include <set>

namespace api {
namespace {

void readName(Fields& item, std::string& out) {
    item.requiredText("name", out, {1, 40}, "name the queue, for example `orders`",
                      "Name of the queue. Workers refer to it by this name.");
    bool good = !out.empty() && out.front() != '-' && out.back() != '-' &&
                std::all_of(out.begin(), out.end(), [](char c) {
                    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
                });
    item.rule(good,
              "`name` must consist of lower-case letters, digits or '-', and begin and end with a "
              "letter or digit: put any other name into `brokerName`",
              {"self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')", "name"});
}

// Quotes and backslashes would be escaped in the brokers' metrics, and `.` and `..` vanish from a
// URL's path.
void readBrokerName(Fields& item, std::string& out) {
    item.text("brokerName", out, {1, 200},
              "Name of the queue in RabbitMQ, such as `task_queue` or `Orders.created`. Defaults "
              "to `name`.");
    item.rule(std::all_of(out.begin(), out.end(),
                          [](char c) { return c > ' ' && c <= '~' && c != '"' && c != '\\'; }),
              "`brokerName` must consist of printable ASCII characters other than space, double "
              "quote and backslash",
              {R"(self.matches('^[!#-\\x5b\\x5d-~]+$'))", "brokerName"});
    item.rule(!out.starts_with("amq.") && !out.starts_with('.') && !out.ends_with(".dead"),
              "`brokerName` must not begin with `.` or `amq.`, or end in `.dead`: such names are "
              "reserved",
              {"!self.startsWith('amq.') && !self.startsWith('.') && !self.endsWith('.dead')",
               "brokerName"});
}

bool namesDiffer(const std::vector<MessageQueue>& queues) {
    std::set<std::string> names;
    std::set<std::string> inBroker;
    for (const auto& queue : queues) {
        // The same `name` twice is reported by the list.
        if (names.insert(queue.name).second &&
            !inBroker.insert(queue.brokerName.empty() ? queue.name : queue.brokerName).second) {
            return false;
        }
    }
    return true;
}

struct NumberParameter {
    const char* name;
    int64_t least;
    int64_t most;
    const char* unit;
};

// An allow-list: a key or value that RabbitMQ does not know stops it from starting.
constexpr std::array<NumberParameter, 6> kNumberParameters{
    {{"channel_max", 1, 65535, "channels"},
     {"connection_max", 1, 60000, "connections"},
     {"consumer_timeout", 60000, 604800000, "milliseconds"},
     {"frame_max", 8192, 16777216, "bytes"},
     {"heartbeat", 0, 65535, "seconds"},
     {"max_message_size", 1024, 536870912, "bytes"}}};
constexpr const char* kLogLevel = "log.console.level";

void checkNumber(Fields& item, const NameValue& given, const NumberParameter& known) {
    const auto& text = given.value;
    bool digits = !text.empty() && text.size() <= 9 &&
                  text.find_first_not_of("0123456789") == std::string::npos;
    int64_t number = digits ? std::stoll(text) : -1;
    auto least = std::to_string(known.least);
    auto most = std::to_string(known.most);
    const std::string rule =
        std::string("self.name != '") + known.name +
        "' || (self.value.matches('^[0-9]{1,9}$') && int(self.value) >= " + least +
        " && int(self.value) <= " + most + ")";
    item.rule(given.name != known.name || (number >= known.least && number <= known.most),
              std::string("`value` of `") + known.name + "` must be a number of " + known.unit +
                  " from " + least + " to " + most,
              {rule.c_str()});
}

void readQueueParameters(Fields& queue, std::vector<NameValue>& out) {
    std::vector<std::string> names{kLogLevel};
    for (const auto& known : kNumberParameters) {
        names.emplace_back(known.name);
    }
    std::sort(names.begin(), names.end());
    queue.list("parameters", out, {.most = 16, .key = "name"},
               "Settings for rabbitmq.conf. A change restarts the brokers one at a time.",
               [&](Fields& item, NameValue& parameter) {
                   item.require("name",
                                "name a setting of RabbitMQ, for example `max_message_size`");
                   item.oneOf("name", parameter.name, names, "Name of the setting.");
                   item.requiredText("value", parameter.value, {1, 16}, "give its value",
                                     "Value of the setting, as in rabbitmq.conf.");
                   for (const auto& known : kNumberParameters) {
                       checkNumber(item, parameter, known);
                   }
                   const std::set<std::string> levels{"debug", "info", "warning", "error"};
                   item.rule(parameter.name != kLogLevel || levels.contains(parameter.value),
                             "`value` of `log.console.level` must be debug, info, warning or error",
                             {"self.name != 'log.console.level' || self.value in ['debug', 'info', "
                              "'warning', 'error']"});
               });
}

}  // namespace

void readQueue(Fields& spec, std::optional<Queue>& out) {
    spec.object(
        "queue", out,
        "RabbitMQ with replicated queues, each with a dead-letter queue. The application's pods "
        "receive its address and credentials as QUEUE_URL, and under /bindings/queue.",
        [&](Fields& from, Queue& queue) {
            std::string engine = "RabbitMQ";
            from[kImmediate].oneOf("engine", engine, {"RabbitMQ"}, "Message broker engine.");
            from[frozen(restarting(kQueuePods))].text(
                "image", queue.image, {1, 512}, "Container image with RabbitMQ 3.10 or later.");
            from[frozen(restarting(kQueuePods))].integer(
                "replicas", queue.replicas, 1, 3,
                "Number of brokers. Three tolerate the loss of one; a single broker is a "
                "single point of failure.");
            from.rule(queue.replicas != 2,
                      "`replicas` must be 1 or 3: of two brokers neither has a majority alone",
                      {"self != 2", "replicas"});
            from.serverRule(
                "`replicas` may not become smaller: every broker has data, and a majority of them "
                "is needed; set the number that it had",
                {"self >= oldSelf", "replicas"});
            readStorage(from[kImmediate], queue.storage, "The PVC of each broker.");
            readResources(from[frozen(restarting(kQueuePods))], queue.resources,
                          "Resource requests and limits of each broker.");
            from.require("queues", "name at least one queue, for example `orders`");
            from[kImmediate].list(
                "queues", queue.queues, {.most = 32, .key = "name", .least = 1},
                "Queues to declare. Each message is stored on a majority of the brokers.",
                [&](Fields& item, MessageQueue& one) {
                    readName(item, one.name);
                    readBrokerName(item, one.brokerName);
                    item.integer("deliveryLimit", one.deliveryLimit, 1, 1000,
                                 "Number of times a message is redelivered after `basic.reject` or "
                                 "a lost connection before it is dead-lettered. RabbitMQ 4.3 does "
                                 "not count `basic.nack`.");
                    item.integer("messageTTLSeconds", one.messageTTLSeconds, 0, 31536000,
                                 "How long a message may wait before it is dead-lettered, in "
                                 "seconds. 0 means no limit.");
                    item.integer("maxLength", one.maxLength, 1, 100000000,
                                 "Maximum number of waiting messages. Further ones are dropped, so "
                                 "a publisher without confirms can lose messages. Defaults to no "
                                 "limit.");
                });
            from.rule(!queue.queues.empty(), "`queues` must have at least one item",
                      kCheckedElsewhere);
            from.rule(namesDiffer(queue.queues),
                      "two of `queues` have the same name in RabbitMQ: change one `brokerName`",
                      {"self.all(a, !has(a.brokerName) || self.all(b, a.name == b.name || "
                       "a.brokerName != (has(b.brokerName) ? b.brokerName : b.name)))",
                       "queues"});
            readQueueParameters(from[frozen(restarting(kQueuePods))], queue.parameters);
            readOverrides(from[frozen(restarting(kQueuePods))], queue.overrides,
                          "Labels, annotations, placement, pull secrets and a patch for the "
                          "brokers' pods.");
        });
}

}  // namespace api
