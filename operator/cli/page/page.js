"use strict";
// Draws the state that the plugin publishes. Names and messages come from the cluster, so they only ever become text nodes.

const POLL_MILLISECONDS = 1000;
const STALE_SECONDS = 15;
const MARKS = {ok: "✓", warning: "!", down: "✕"};

let state = null;
let selected = null;
let changedAt = Date.now();

// Messages put fields and commands between backticks.
function withCode(child) {
  if (typeof child !== "string") return child;
  return child.split(/`([^`]+)`/).map((part, index) => index % 2 ? element("samp", "", part) : part);
}

function element(tag, className, ...children) {
  const made = document.createElement(tag);
  if (className) made.className = className;
  made.append(...children.flat().flatMap(withCode).filter((child) => child));
  return made;
}

// Updates what differs and keeps the rest, so that the focus, a click and selected text survive a poll.
function update(parent, wanted) {
  wanted.forEach((next, index) => {
    const old = parent.childNodes[index];
    if (!old) return parent.append(next);
    if (old.isEqualNode(next)) return;
    if (old.nodeName !== next.nodeName || old.nodeType === Node.TEXT_NODE) return old.replaceWith(next);
    for (const {name} of [...old.attributes]) if (name !== "open" && !next.hasAttribute(name)) old.removeAttribute(name);
    for (const {name, value} of next.attributes) old.setAttribute(name, value);
    update(old, [...next.childNodes]);
  });
  while (parent.childNodes.length > wanted.length) parent.lastChild.remove();
}

function show(id, ...children) {
  update(document.getElementById(id), [...element("div", "", ...children).childNodes]);
}

function selector(key, className, ...children) {
  const button = element("button", className, ...children);
  button.dataset.key = key;
  button.setAttribute("aria-pressed", key === selected);
  return button;
}

function figures(list) {
  return element("span", "figures", list.map((one) => element("span", one.bad ? "bad" : "", element("b", "", one.value), ` ${one.label}`)));
}

function banner(level, title, ...children) {
  return element("div", `banner ${level}`, element("strong", "", title), ...children);
}

function podLevel(pod) {
  if (pod.ready) return "ok";
  return /^(Terminating|Pending|ContainerCreating|PodInitializing|Init:\d)/.test(pod.state) ? "warning" : "down";
}

function podButton(pod) {
  // The end of the name tells the pods of a tier apart.
  const suffix = pod.name.split("-").pop();
  const label = [/^\d{1,3}$/.test(suffix) ? `#${suffix}` : suffix, pod.primary && "primary", !pod.ready && pod.state];
  const button = selector(`pod:${pod.name}`, `pod ${podLevel(pod)}${pod.primary ? " primary" : ""}`,
    `${MARKS[podLevel(pod)]} ${label.filter((part) => part).join(" ")}`);
  button.title = pod.name;
  button.setAttribute("aria-label", `${pod.name}, ${pod.primary ? "primary, " : ""}${pod.state}, zone ${pod.zone || "unknown"}`);
  return button;
}

function zonesOf({zones, rows}) {
  return zones.map((name) => {
    const pods = rows.flatMap((row) => row.pods).filter((pod) => pod.zone === name);
    const ready = pods.filter((pod) => pod.ready).length;
    const level = ready === pods.length ? "ok" : name && ready === 0 ? "down" : "warning";
    const title = name ? `Zone ${name}` : zones.length > 1 ? "No zone" : "Pods";
    return {name, level, title, text: `${ready} of ${pods.length} pods ready`};
  });
}

function railsOf(row, rows) {
  const hasLaterSibling = (one) => rows.slice(rows.indexOf(one) + 1).some((other) => other.parent === one.parent);
  const rails = [element("span", `rail branch${hasLaterSibling(row) ? "" : " last"}`, element("i"))];
  for (let above = row; (above = rows.find((one) => one.id === above.parent));) {
    rails.unshift(element("span", `rail${hasLaterSibling(above) ? " through" : ""}`));
  }
  return rails;
}

function drawPath() {
  const zones = zonesOf(state);
  const heading = element("div", "row heading", element("div", "station", "Visitors"), element("div", "cells",
    zones.map((zone) => element("div", `cell ${zone.level}`, element("strong", "", zone.title), element("span", "", zone.text)))));
  show("path", heading, state.rows.map((row) => {
    const health = row.noPrimary ? "no primary" : `${row.ready}/${row.wanted} ready`;
    const tier = selector(`row:${row.id}`, `tier ${row.level}`,
      element("span", "title", element("strong", "", row.title), element("small", "", row.engine),
        element("span", "health", `${MARKS[row.level]} ${health}`)),
      figures(row.figures));
    const cells = zones.map((zone) => element("div", `cell ${zone.level}`, row.pods.filter((pod) => pod.zone === zone.name).map(podButton)));
    return element("div", "row", element("div", "station", railsOf(row, state.rows), tier), element("div", "cells", cells));
  }));
}

function drawVerdict() {
  const lost = zonesOf(state).filter((zone) => zone.level === "down" && state.rows.some((row) => row.ready > 0));
  const level = {"Ready": "ok", "Not ready": "down", "Requests fail": "down"}[state.verdict] ?? "warning";
  show("verdict",
    lost.map((zone) => banner("down", `${MARKS.down} ${zone.title} is down`, "None of its pods is ready.")),
    banner(level, `${MARKS[level]} ${state.verdict}`, state.cause,
      state.lastLogLine && element("p", "", `Last log line: ${state.lastLogLine}`),
      state.remedy && element("p", "", `What to do: ${state.remedy}`)));
  show("progress", state.inProgress.map((one) => banner("info", one.title, one.text)));
}

function detailsOf(key) {
  const line = (text, className) => text && element("p", className, text);
  const nextSteps = (one) => [line(one.remedy && `What to do: ${one.remedy}`), element("p", "", "Next command:", element("code", "", one.command))];
  for (const row of state.rows) {
    if (key === `row:${row.id}`) {
      const unready = row.pods.filter((pod) => !pod.ready).map((pod) => line(`${pod.name}: ${pod.state}`, "bad"));
      return [row.title, line(row.engine, "muted"), line(row.message), ...unready, figures(row.figures),
        line(row.notMeasured && `Not measured: ${row.notMeasured}`, "muted"), ...nextSteps(row)];
    }
    const pod = row.pods.find((one) => key === `pod:${one.name}`);
    if (pod) {
      const facts = [pod.primary && "primary", pod.node ? `node ${pod.node}` : "not scheduled", pod.zone && `zone ${pod.zone}`, `restarts: ${pod.restarts}`];
      return [pod.name, line(pod.state, pod.ready ? "" : "bad"), line(facts.filter((fact) => fact).join(", "), "muted"), figures(pod.figures), ...nextSteps(pod)];
    }
  }
  return [key.slice(key.indexOf(":") + 1), line("It no longer exists.")];
}

function drawSide() {
  document.getElementById("details").hidden = !selected;
  if (selected) {
    const [title, ...rest] = detailsOf(selected);
    show("details", element("button", "close", "Close"), element("h2", "", title), rest);
  }
  const list = (title, items) => items.length > 0 && element("section", "", element("h2", "", title), element("ul", "", items.map((item) => element("li", "", item))));
  show("notes",
    list("Recent events", state.recent.map((one) => element("details", "", element("summary", "",
      element("time", "", `${new Date(one.time).toLocaleTimeString()} `), element("b", one.bad ? "bad" : "", one.title),
      element("span", "muted", one.text))))),
    list("Warnings", state.warnings),
    list("Backups", state.backups),
    list("Chaos schedules", state.chaosSchedules),
    list("Single points of failure", state.singlePointsOfFailure),
    list("Not measured", Object.entries(state.notMeasured).map(([what, why]) => `${what}: ${why}`)));
}

function draw() {
  document.title = `${state.name}: ${state.verdict} · ScalableApp`;
  show("name", state.name);
  show("about", [`Namespace ${state.namespace}`, state.stage && `grown to stage ${state.stage}`].filter((part) => part).join(" · "));
  drawVerdict();
  drawPath();
  drawSide();
}

function select(key) {
  const before = selected;
  selected = key === selected ? null : key;
  draw();
  if (selected) document.querySelector("#details .close").focus({preventScroll: true});
  else [...document.querySelectorAll("[data-key]")].find((button) => button.dataset.key === before)?.focus();
}

async function poll() {
  let problem = "";
  try {
    const response = await fetch("state", {signal: AbortSignal.timeout(5000)});
    const next = await response.json();
    if (next.time !== state?.time) changedAt = Date.now();
    state = next;
    problem = state.problem || (Date.now() - changedAt > STALE_SECONDS * 1000 ? "The API server does not answer." : "");
  } catch {
    problem = "The plugin does not answer. Run kubectl scalableapp open again, and use the new address.";
  }
  setTimeout(poll, POLL_MILLISECONDS);
  document.getElementById("offline").hidden = !problem;
  document.getElementById("live").classList.toggle("stale", Boolean(problem));
  show("offline", element("strong", "", `Not updated since ${new Date(changedAt).toLocaleTimeString()}`), problem);
  if (state) draw();
}

document.addEventListener("click", (event) => {
  const button = event.target.closest("button");
  if (button) select(button.dataset.key ?? null);
});
document.addEventListener("keydown", (event) => {
  if (event.key === "Escape" && selected) select(null);
});
poll();
