// @ts-check
import { Worker } from "bullmq";

import { connectToRedis, database } from "./clients.js";

/**
 * @param {import("bullmq").Job<{id: number}>} job
 * @returns {Promise<void>}
 */
async function countWords(job) {
  const { rows } = await database.query("SELECT text FROM documents WHERE id = $1", [job.data.id]);
  const words = rows[0].text.match(/\S+/g)?.length ?? 0;
  await database.query("UPDATE documents SET words = $2, runs = runs + 1 WHERE id = $1", [job.data.id, words]);
}

const worker = new Worker("count", countWords, { connection: connectToRedis({ maxRetriesPerRequest: null }) });
worker.on("error", (error) => console.error(`worker: ${error.message}`));
worker.on("failed", (job, error) => console.error(`job ${job?.id}: ${error.message}`));

// Finishes the current job, for which the pod has `maxProcessingSeconds`.
process.once("SIGTERM", () => worker.close().then(() => process.exit(0)));
