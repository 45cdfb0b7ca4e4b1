// @ts-check
// A lost node closes no connection, so every client needs a timeout of its own.
import { Redis } from "ioredis";
import pg from "pg";

export const database = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  connectionTimeoutMillis: 3000,
  query_timeout: 10000,
});
// A switchover closes idle connections. Without a listener, that error would end the process.
database.on("error", (error) => console.error(`database: ${error.message}`));

/**
 * @param {import("ioredis").RedisOptions} options
 * @returns {Redis}
 */
export function connectToRedis(options) {
  return new Redis(process.env.REDIS_URL ?? "", {
    connectTimeout: 3000,
    // Longer than the 10 s for which a BullMQ worker blocks while it waits for a job.
    socketTimeout: 15000,
    // A former primary answers READONLY: reconnect, and send the command again.
    reconnectOnError: (error) => (error.message.includes("READONLY") ? 2 : false),
    ...options,
  });
}
