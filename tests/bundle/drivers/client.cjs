// client.cjs node-postgres|postgres.js: see ../pooler_drivers_test.py.
const CONNECTIONS = 8;
const { DATABASE_URL, ROWS } = process.env;

const drivers = {
  async "node-postgres"() {
    const pool = new (require("pg").Pool)({ connectionString: DATABASE_URL, max: CONNECTIONS });
    const statements = ["SELECT id FROM notes WHERE id = $1", "DELETE FROM notes WHERE id = $1 RETURNING id"];
    return { pool, ask: async (id) => (await pool.query(statements[id % 2], [id])).rows };
  },
  async "postgres.js"() {
    const { default: postgres } = await import(require.resolve("postgres")); // `import` ignores NODE_PATH
    const sql = postgres(DATABASE_URL, { max: CONNECTIONS });
    const ask = (id) => (id % 2 ? sql`DELETE FROM notes WHERE id = ${id} RETURNING id` : sql`SELECT id FROM notes WHERE id = ${id}`);
    return { pool: sql, ask };
  },
};

async function work(ask, first) {
  for (let id = first; id < Number(ROWS); id += CONNECTIONS) {
    console.log(await ask(id).then((rows) => (rows[0]?.id === id ? "ok" : "wrong"), (error) => error.message));
  }
}

drivers[process.argv[2]]().then(async ({ pool, ask }) => {
  await Promise.all(Array.from({ length: CONNECTIONS }, (_, first) => work(ask, first)));
  await pool.end();
});
