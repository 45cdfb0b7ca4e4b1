#include "cli/queue/amqp_json.h"

#include <cmath>

#include "kube/encoding.h"

namespace cli {
namespace {

base::Json fieldAsJson(const amqp_field_value_t& field) {
    const auto& value = field.value;
    switch (field.kind) {
        case AMQP_FIELD_KIND_BOOLEAN:
            return value.boolean != 0;
        case AMQP_FIELD_KIND_I8:
            return value.i8;
        case AMQP_FIELD_KIND_U8:
            return value.u8;
        case AMQP_FIELD_KIND_I16:
            return value.i16;
        case AMQP_FIELD_KIND_U16:
            return value.u16;
        case AMQP_FIELD_KIND_I32:
            return value.i32;
        case AMQP_FIELD_KIND_U32:
            return value.u32;
        case AMQP_FIELD_KIND_I64:
            return value.i64;
        case AMQP_FIELD_KIND_U64:
        case AMQP_FIELD_KIND_TIMESTAMP:
            return value.u64;
        case AMQP_FIELD_KIND_F32:
            return value.f32;
        case AMQP_FIELD_KIND_F64:
            return value.f64;
        case AMQP_FIELD_KIND_DECIMAL:
            return value.decimal.value / std::pow(10.0, value.decimal.decimals);
        case AMQP_FIELD_KIND_UTF8:
            return asText(value.bytes);
        case AMQP_FIELD_KIND_BYTES:
            return kube::base64Encode(asText(value.bytes));
        case AMQP_FIELD_KIND_TABLE:
            return asJson(value.table);
        case AMQP_FIELD_KIND_ARRAY: {
            auto out = base::Json::array();
            for (const auto& item :
                 std::span(value.array.entries, static_cast<size_t>(value.array.num_entries))) {
                out.push_back(fieldAsJson(item));
            }
            return out;
        }
        default:
            return nullptr;
    }
}

}  // namespace

std::string asText(const amqp_bytes_t& bytes) {
    return bytes.len == 0 ? "" : std::string(static_cast<const char*>(bytes.bytes), bytes.len);
}

std::span<const amqp_table_entry_t> entriesOf(const amqp_table_t& table) {
    return {table.entries, static_cast<size_t>(table.num_entries)};
}

base::Json asJson(const amqp_table_t& table) {
    auto out = base::Json::object();
    for (const auto& entry : entriesOf(table)) {
        out[asText(entry.key)] = fieldAsJson(entry.value);
    }
    return out;
}

base::Json asJson(const amqp_basic_properties_t& properties) {
    auto out = base::Json::object();
    auto has = [&](amqp_flags_t flag) { return (properties._flags & flag) != 0; };
    auto addText = [&](const char* name, amqp_flags_t flag, const amqp_bytes_t& value) {
        if (has(flag)) {
            out[name] = asText(value);
        }
    };
    auto addNumber = [&](const char* name, amqp_flags_t flag, uint64_t value) {
        if (has(flag)) {
            out[name] = value;
        }
    };
    addText("content_type", AMQP_BASIC_CONTENT_TYPE_FLAG, properties.content_type);
    addText("content_encoding", AMQP_BASIC_CONTENT_ENCODING_FLAG, properties.content_encoding);
    addNumber("delivery_mode", AMQP_BASIC_DELIVERY_MODE_FLAG, properties.delivery_mode);
    addNumber("priority", AMQP_BASIC_PRIORITY_FLAG, properties.priority);
    addText("correlation_id", AMQP_BASIC_CORRELATION_ID_FLAG, properties.correlation_id);
    addText("reply_to", AMQP_BASIC_REPLY_TO_FLAG, properties.reply_to);
    addText("expiration", AMQP_BASIC_EXPIRATION_FLAG, properties.expiration);
    addText("message_id", AMQP_BASIC_MESSAGE_ID_FLAG, properties.message_id);
    addNumber("timestamp", AMQP_BASIC_TIMESTAMP_FLAG, properties.timestamp);
    addText("type", AMQP_BASIC_TYPE_FLAG, properties.type);
    addText("user_id", AMQP_BASIC_USER_ID_FLAG, properties.user_id);
    addText("app_id", AMQP_BASIC_APP_ID_FLAG, properties.app_id);
    if (has(AMQP_BASIC_HEADERS_FLAG)) {
        out["headers"] = asJson(properties.headers);
    }
    return out;
}

}  // namespace cli
