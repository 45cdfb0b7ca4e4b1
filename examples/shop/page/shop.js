// Texts from the shop and its visitors become text on the page, never markup.
"use strict";

const byId = (id) => document.getElementById(id);
const money = new Intl.NumberFormat("en", { style: "currency", currency: "EUR" });
const pause = (milliseconds) => new Promise((done) => setTimeout(done, milliseconds));

const ways = {
  database: "no database: products are fixed, and nothing can be ordered",
  cache: "no cache: the database is asked for the products each time",
  sessions: "no sessions: the shop forgets you between two requests",
  queue: "no queue: web pods handle the orders themselves",
};
const sources = {
  cache: "the cache",
  replica: "a replica of the database",
  primary: "the database's primary",
  program: "the program itself",
};
const edges = {
  HIT: "gave out what it keeps",
  STALE: "gave out an old answer, as nothing behind it answered",
  UPDATING: "gave out what it keeps, and asks for a newer one",
};

function make(tag, text, className) {
  const element = document.createElement(tag);
  element.textContent = text ?? "";
  element.className = className ?? "";
  return element;
}

function complain(text) {
  byId("problem").textContent = text;
  byId("problem").hidden = !text;
}

// The answer's JSON and headers; `error` in it says what went wrong, also when nobody answered.
async function ask(path, options) {
  try {
    const response = await fetch(path, { cache: "no-store", ...options });
    const text = await response.text();
    let body = { error: text.trim() || `The answer was ${response.status}.` };
    try {
      body = JSON.parse(text);
    } catch {
      // A balancer's or an edge's own words.
    }
    return { ok: response.ok, status: response.status, headers: response.headers, body };
  } catch {
    return { ok: false, status: 0, headers: new Headers(), body: { error: "Nobody answers." } };
  }
}

function podOf(answer) {
  const pod = answer.headers.get("X-Pod");
  const zone = answer.headers.get("X-Zone");
  return pod ? pod + (zone ? `, in ${zone}` : "") : "nobody";
}

function showProducts(answer) {
  const cards = (answer.body.products ?? []).map((product) => {
    const card = document.createElement("article");
    card.id = `product-${product.id}`;
    const picture = document.createElementNS("http://www.w3.org/2000/svg", "svg");
    const use = document.createElementNS("http://www.w3.org/2000/svg", "use");
    use.setAttribute("href", `/static/products.svg#p${product.id}`);
    picture.append(use);
    picture.setAttribute("aria-hidden", "true");
    const buy = make("button", "Buy");
    buy.disabled = answer.body.from === "program";
    buy.addEventListener("click", () => order(product, buy));
    const sold = product.sold === undefined ? "" : ` · ${product.sold} sold`;
    card.append(picture, make("h3", product.name), make("p", money.format(product.cents / 100) + sold, "quiet"), buy);
    if (!buy.disabled) {
      // Filled later; reserving the room keeps the button from moving under the pointer.
      buy.before(make("p", "", "details quiet"));
    }
    return card;
  });
  if (answer.ok) {
    byId("products").replaceChildren(...cards);
    byId("none").hidden = answer.body.from === "program" || byId("orders").hasChildNodes();
  }
}

async function showDetails() {
  const answer = await ask("/details");
  for (const [id, details] of Object.entries(answer.body.details ?? {})) {
    const text = Object.entries(details).map(([name, value]) => `${name}: ${value}`).join(", ");
    byId(`product-${id}`)?.querySelector(".details").replaceChildren(text);
  }
}

async function showPictures() {
  const answer = await ask("/pictures");
  for (const [id, url] of Object.entries(answer.body.pictures ?? {})) {
    const image = document.createElement("img");
    image.alt = "";
    image.src = url;
    byId(`product-${id}`)?.querySelector("svg, img").replaceWith(image);
  }
}

// The file goes straight to the bucket: no web pod waits for a slow connection. Returns what went wrong, if anything.
async function upload(product, file) {
  const link = await ask("/pictures/link", { method: "POST", body: new URLSearchParams({ bytes: file.size }) });
  if (!link.ok) {
    return link.body.error;
  }
  const { key, url } = link.body;
  const stored = await ask(url, { method: "PUT", body: file });
  if (!stored.ok) {
    return `The bucket did not take the file (${stored.status || "no answer"}).`;
  }
  const added = await ask("/pictures", { method: "POST", body: new URLSearchParams({ product, key }) });
  if (!added.ok) {
    return added.body.error;
  }
  for (let tries = 1; tries <= 30; ++tries) {
    const { state, problem } = (await ask(`/pictures?key=${key}`)).body;
    if (state === "ready" || state === "refused") {
      await showPictures();
      return problem ?? "";
    }
    await pause(200 * tries);
  }
  return "The picture is still waiting for a worker.";
}

function offerUploads(products) {
  for (const { id } of products) {
    const input = document.createElement("input");
    input.type = "file";
    input.accept = "image/jpeg,image/png";
    input.addEventListener("change", async () => {
      if (input.files.length > 0) {
        input.disabled = true;
        complain(await upload(id, input.files[0]));
        input.disabled = false;
        input.value = "";
      }
    });
    const label = make("label", "Add a picture", "upload");
    label.append(input);
    byId(`product-${id}`).append(label);
  }
}

async function look() {
  const [products, visit, edge] = await Promise.all([ask("/products"), ask("/visit"), ask("/static/version")]);
  complain(products.ok ? "" : products.body.error);
  showProducts(products);
  if (products.ok && products.body.from !== "program") {
    showDetails();
  }
  if (products.ok && visit.body.pictures) {
    offerUploads(products.body.products);
    showPictures();
  }
  const rows = [["Pod", podOf(visit)]];
  if (products.ok) {
    const fresh = products.body.from === "cache" ? `, which asks anew in ${products.body.freshAfter} s` : "";
    rows.push(["Products from", sources[products.body.from] + fresh]);
  }
  const state = edge.headers.get("X-Cache");
  rows.push(["Edge", state ? (edges[state] ?? "asked the pods") : "none"]);
  const missing = visit.body.missing ?? [];
  if (visit.body.visit) {
    const { count, pods, orders } = visit.body.visit;
    rows.push(["You", `request ${count} of this visit, answered by ${pods.join(", ")}`]);
    orders.filter((key) => !byId(key)).reverse().forEach(follow);
  } else if (visit.ok && !missing.includes("sessions")) {
    rows.push(["You", "unknown: the store of sessions does not answer"]);
  }
  byId("answered").replaceChildren(...rows.flatMap(([name, value]) => [make("dt", name), make("dd", value)]));
  // Without a database there is nothing that a cache or a queue could help with.
  const next = missing.includes("database") ? ["database"] : missing;
  byId("missing").replaceChildren(...next.map((store) => make("li", `Still ${ways[store]}.`)));
}

function randomHex(bytes) {
  return Array.from(crypto.getRandomValues(new Uint8Array(bytes)), (n) => n.toString(16).padStart(2, "0")).join("");
}

// An order's key begins with its customer, so all orders of this browser are in one shard.
function customer() {
  localStorage.customer ??= randomHex(6);
  return localStorage.customer;
}

// The same key is the same order: asking again, here after a failover, orders nothing twice.
async function order(product, button) {
  const key = `${customer()}-${randomHex(16)}`;
  const body = new URLSearchParams({ product: product.id, key, name: byId("name").value });
  button.disabled = true;
  for (let tries = 1; tries <= 8; ++tries) {
    const answer = await ask("/orders", { method: "POST", body });
    complain(answer.ok ? "" : answer.body.error);
    if (answer.ok) {
      follow(key);
    }
    if (answer.ok || (answer.status > 0 && answer.status < 502)) {
      break;
    }
    await pause(500 * tries);
  }
  button.disabled = false;
}

function tell(order) {
  const what = `${order.quantity} × ${order.product}${order.name ? ` for ${order.name}` : ""}: `;
  const states = {
    written: "written to the database",
    queued: "in the queue, waiting for a worker",
    handled: `handled by ${order.handledBy} after ${order.milliseconds} ms`,
  };
  return what + states[order.state] + (Number.isInteger(order.shard) ? `, in shard ${order.shard}` : "");
}

async function follow(key) {
  const line = make("li", "…");
  line.id = key;
  byId("none").hidden = true;
  byId("orders").prepend(line);
  for (let wait = 200; ; wait = Math.min(2 * wait, 3000)) {
    const answer = await ask(`/orders?key=${key}`);
    if (answer.ok) {
      line.textContent = tell(answer.body);
      line.className = answer.body.state;
    } else if (answer.status === 404) {
      line.remove();
    }
    if (answer.body.state === "handled" || answer.status === 404) {
      return;
    }
    await pause(wait);
  }
}

byId("again").addEventListener("click", look);
look();
