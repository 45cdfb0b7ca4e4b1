#include "shop/shards.h"

#include <openssl/evp.h>

#include <array>
#include <cstdint>
#include <string_view>

namespace shop {
namespace {

constexpr std::string_view kNumber = "{shard}";

constexpr const char* kMigration = R"sql(
SELECT pg_advisory_xact_lock(7467);
LOCK orders, outbox;
CREATE TABLE IF NOT EXISTS customers (id text PRIMARY KEY, since timestamptz NOT NULL DEFAULT now());
ALTER TABLE orders ADD COLUMN IF NOT EXISTS customer text REFERENCES customers,
                   DROP CONSTRAINT IF EXISTS orders_product_fkey;
ALTER TABLE outbox ADD COLUMN IF NOT EXISTS customer text;
CREATE OR REPLACE FUNCTION set_customer() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    NEW.customer := split_part(NEW.key, '-', 1);
    INSERT INTO customers (id) VALUES (NEW.customer) ON CONFLICT DO NOTHING;
    RETURN NEW;
END $$;
CREATE OR REPLACE TRIGGER set_customer BEFORE INSERT OR UPDATE OF customer ON orders
    FOR EACH ROW EXECUTE FUNCTION set_customer();
CREATE OR REPLACE TRIGGER set_customer BEFORE INSERT OR UPDATE OF customer ON outbox
    FOR EACH ROW EXECUTE FUNCTION set_customer();
UPDATE orders SET customer = '' WHERE customer IS NULL;
UPDATE outbox SET customer = '' WHERE customer IS NULL;
ALTER TABLE orders ALTER customer SET NOT NULL;
ALTER TABLE outbox ALTER customer SET NOT NULL;
)sql";

}  // namespace

Shards::Shards(Database& database, const std::string& url, int count) : database_(database) {
    for (int shard = 0; shard < count; ++shard) {
        shards_.emplace_back(
            std::string(url).replace(url.rfind(kNumber), kNumber.size(), std::to_string(shard)));
    }
}

// The hash is the first four bytes of the customer ID's MD5, as in the operator's shard split.
int Shards::of(const std::string& orderKey) const {
    if (!exist()) {
        return 0;
    }
    const std::string customer = orderKey.substr(0, orderKey.find('-'));
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    EVP_Digest(customer.data(), customer.size(), digest.data(), nullptr, EVP_md5(), nullptr);
    int64_t hash = 0;
    for (size_t i = 0; i < 4; ++i) {
        hash = hash * 256 + digest.at(i);
    }
    return static_cast<int>(hash % count());
}

Database& Shards::at(int shard) {
    return exist() ? shards_.at(static_cast<size_t>(shard)) : database_;
}

std::string Shards::condition(int shard) const {
    return exist() ? "('x' || left(md5(split_part(key, '-', 1)), 8))::bit(32)::bigint % " +
                         std::to_string(count()) + " = " + std::to_string(shard)
                   : "true";
}

Rows prepareForShards(Database& database) {
    // Every shard gets these tables too, so that the schemas stay the same.
    return database.run(kMigration + std::string(catalogueTables()));
}

}  // namespace shop
