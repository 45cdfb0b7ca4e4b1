#include "shop/worker.h"

#include <functional>
#include <iostream>
#include <memory>
#include <thread>

#include "shop/database.h"
#include "shop/json.h"
#include "shop/orders.h"
#include "shop/outbox.h"
#include "shop/pictures/pictures.h"
#include "shop/request_log.h"
#include "shop/stores/queue.h"
#include "shop/visits.h"

namespace shop {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds kPause{500};

enum class Handled { Done, Unknown, NotYet };

// What a worker does with the key in each message of a queue.
struct Task {
    const char* queue;
    const char* logged;
    std::function<Handled(const std::string& key)> handle;
};

template <class Outcome>
Handled handledBy(Outcome outcome) {
    if (outcome == Outcome::Done) {
        return Handled::Done;
    }
    return outcome == Outcome::Lost ? Handled::NotYet : Handled::Unknown;
}

void handle(const Task& task, Queue& queue, const Message& message, const std::stop_token& stop) {
    while (!queue.lost()) {
        const auto outcome = isKey(message.text) ? task.handle(message.text) : Handled::Unknown;
        if (outcome == Handled::Done) {
            queue.finish(message);
            logRequest(checkedRequestId(message.request), task.logged,
                       ",\"key\":" + jsonText(message.text));
            return;
        }
        if (outcome == Handled::Unknown) {
            queue.refuse(message);
            return;
        }
        if (stop.stop_requested()) {
            return;  // the queue gives it to another worker
        }
        queue.wait(kPause);
    }
}

void consume(const Task& task, const Options& options, const std::stop_token& stop) {
    std::unique_ptr<Queue> queue;
    bool known = true;  // what was last said of the queue
    while (!stop.stop_requested()) {
        if (!queue || queue->lost()) {
            queue = Queue::toConsume(options.stores.queue, task.queue);
        }
        if (known != (queue != nullptr)) {
            known = !known;
            std::cout << (known ? "the queue answers again" : "the queue does not answer: waiting")
                      << std::endl;
        }
        if (!queue) {
            std::this_thread::sleep_for(kPause);
            continue;
        }
        if (const auto message = queue->next(kPause)) {
            queue->wait(options.handling);
            handle(task, *queue, *message, stop);
        }
    }
}

}  // namespace

void runQueueWorker(const Options& options, const std::string& hostname,
                    const std::stop_token& stop) {
    Database database(options.stores.database);
    if (options.thumbnails) {
        Pictures pictures(database, options.stores);
        consume({.queue = kPictureQueue,
                 .logged = "picture handled",
                 .handle = [&](auto& key) { return handledBy(pictures.makeThumbnail(key)); }},
                options, stop);
        return;
    }
    Orders orders(database, hostname, options.stores.shard, options.stores.shards);
    consume({.queue = kOrderQueue,
             .logged = "order handled",
             .handle = [&](auto& key) { return handledBy(orders.handle(key)); }},
            options, stop);
}

}  // namespace shop
