// Converts librabbitmq's values to text and JSON for printing. Nothing is converted back.
#pragma once

#if __has_include(<rabbitmq-c/amqp.h>)
#include <rabbitmq-c/amqp.h>
#else
#include <amqp.h>
#endif

#include <span>
#include <string>

#include "base/json.h"

namespace cli {

std::string asText(const amqp_bytes_t& bytes);
std::span<const amqp_table_entry_t> entriesOf(const amqp_table_t& table);

base::Json asJson(const amqp_table_t& table);
base::Json asJson(const amqp_basic_properties_t& properties);

}  // namespace cli
