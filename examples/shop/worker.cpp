#include "shop/worker.h"

#include <iostream>
#include <memory>
#include <thread>

#include "shop/database.h"
#include "shop/json.h"
#include "shop/orders.h"
#include "shop/outbox.h"
#include "shop/request_log.h"
#include "shop/stores/queue.h"
#include "shop/visits.h"

namespace shop {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds kPause{500};

void handle(Orders& orders, Queue& queue, const Message& message, const std::stop_token& stop) {
    while (!queue.lost()) {
        const auto outcome =
            isKey(message.text) ? orders.handle(message.text) : Orders::Outcome::NoSuchOrder;
        if (outcome == Orders::Outcome::Done) {
            queue.finish(message);
            logRequest(checkedRequestId(message.request), "order handled",
                       ",\"key\":" + quoted(message.text));
            return;
        }
        if (outcome != Orders::Outcome::Lost) {
            queue.refuse(message);
            return;
        }
        if (stop.stop_requested()) {
            return;  // the queue gives it to another worker
        }
        queue.wait(kPause);
    }
}

}  // namespace

void workOff(const Options& options, const std::string& hostname, const std::stop_token& stop) {
    Database database(options.stores.database);
    Orders orders(database, hostname, options.stores.shard, options.stores.shards);
    std::unique_ptr<Queue> queue;
    bool known = true;  // what was last said of the queue
    while (!stop.stop_requested()) {
        if (!queue || queue->lost()) {
            queue = Queue::toConsume(options.stores.queue, kOrderQueue);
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
            handle(orders, *queue, *message, stop);
        }
    }
}

}  // namespace shop
