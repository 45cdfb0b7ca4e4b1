// What the queue verbs decide and print, apart from any connection.
//
//   auto queue = cli::chooseQueue(app, "orders");
//   std::cout << cli::deadLetterText(cli::deadLetterJson(properties, body));
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"

namespace cli {

// `name`: as in the spec or in the broker, with or without ".dead". Empty: the only queue.
base::Result<api::MessageQueue> chooseQueue(const api::ScalableApp& app, const std::string& name);

// Whether the queue drops a message that was returned too often. RabbitMQ 4 does that by default,
// and counts the deliveries from before the message died. `queue`: from the management API.
bool hasDeliveryLimit(const base::Json& queue, const std::string& brokerVersion);

// The body is text if it is printable UTF-8, else base64.
base::Json deadLetterJson(const base::Json& properties, const std::string& body);
std::string deadLetterText(const base::Json& letter);

}  // namespace cli
