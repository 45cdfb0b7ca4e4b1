// @ts-check
// Stores documents and queues a job that counts their words.
import { Queue } from "bullmq";
import express from "express";

import { connectToRedis, database } from "./clients.js";

const queue = new Queue("count", {
  connection: connectToRedis({ commandTimeout: 10000 }),
  // The attempts outlast a database failover. A job can therefore run twice, and must be safe to repeat.
  defaultJobOptions: { attempts: 30, backoff: 2000, removeOnComplete: 1000, removeOnFail: 1000 },
});
queue.on("error", (error) => console.error(`queue: ${error.message}`));

const app = express();

// server.close() leaves a connection open that is in use. Its client would go on sending requests until the pod is killed.
app.use((_request, response, next) => {
  if (!server.listening) response.set("Connection", "close");
  next();
});

// Does not query the database: a failover must not take every web pod out of service.
app.get("/healthz", (_request, response) => {
  response.send("ok");
});

app.post("/documents", express.text({ type: () => true }), async (request, response) => {
  const { rows } = await database.query("INSERT INTO documents (text) VALUES ($1) RETURNING id", [request.body ?? ""]);
  // With an ID of its own, a job that is sent again after a reconnect is queued only once.
  await queue.add("count", rows[0], { jobId: `document-${rows[0].id}` });
  response.status(202).json(rows[0]);
});

app.get("/documents", async (_request, response) => {
  const { rows } = await database.query("SELECT id, words, runs FROM documents ORDER BY id DESC LIMIT 1000");
  response.json({ documents: rows });
});

const server = app.listen(3000);
// As process 1 of a container, Node ignores SIGTERM unless it has a handler.
process.once("SIGTERM", () => server.close(() => process.exit(0)));
