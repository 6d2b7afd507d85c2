"use strict";

// The server sends the whole state four times a second. The page compares consecutive states to
// find the instances that have joined or left.
const WINDOW_MS = 10_000;
const NEW_MS = 10_000;
const GONE_MS = 30_000;
const SICKNESS_POLL_MS = 2_000;
const MAX_EVENTS = 100;

const $ = (id) => document.getElementById(id);
/** The state and the table row of each instance, by instance id. */
const rows = new Map();
/** The states received within the window, as [time, state]. */
const history = [];
let previousState = null;
let wasStale = null;
let connected = false;

function formatTime(time) {
  return time.toLocaleTimeString([], { hour12: false });
}

function logEvent(text) {
  const item = document.createElement("li");
  const time = document.createElement("time");
  time.textContent = formatTime(new Date());
  item.append(time, document.createTextNode(text));
  $("events").prepend(item);
  while ($("events").childElementCount > MAX_EVENTS) {
    $("events").lastElementChild.remove();
  }
}

function createCell(className, content) {
  const td = document.createElement("td");
  td.className = className;
  td.append(...content);
  return td;
}

function createDiv(className, ...content) {
  const element = document.createElement("div");
  element.className = className;
  element.append(...content);
  return element;
}

function addRow(id) {
  const row = {
    id,
    since: performance.now(),
    leftAt: null,
    sick: false,
    badge: document.createElement("span"),
  };
  row.tr = document.createElement("tr");
  row.address = createCell("address", []);
  row.bar = createDiv("bar");
  row.failedBar = createDiv("bar failed");
  row.percent = createDiv("percent");
  const share = createDiv("share", createDiv("track", row.bar, row.failedBar), row.percent);
  row.rate = createCell("number", ["0"]);
  row.served = createCell("number", ["0"]);
  row.failed = createCell("number", ["0"]);
  row.button = document.createElement("button");
  row.button.className = "quiet";
  row.button.textContent = "Make sick";
  row.button.addEventListener("click", () => toggleSickness(row));
  row.tr.append(
    createCell("name", [id, row.badge]),
    row.address,
    createCell("", [share]),
    row.rate,
    row.served,
    row.failed,
    createCell("number", [row.button]),
  );
  pollSickness(row);
  rows.set(id, row);
  const nextId = [...rows.keys()].sort().find((other) => other > id);
  const nextRow = nextId === undefined ? null : rows.get(nextId).tr;
  $("instances").insertBefore(row.tr, nextRow);
  return row;
}

/**
 * Reads whether an instance simulates failures, or changes that with the given request, and updates
 * its row.
 */
async function callSickness(row, request) {
  const response = await fetch(`servers/${encodeURIComponent(row.id)}/sickness`, request);
  const { sick, detail } = await response.json();
  if (!response.ok) {
    throw new Error(detail);
  }
  if (sick !== row.sick) {
    row.sick = sick;
    row.button.textContent = sick ? "Make well" : "Make sick";
    if (sick) {
      logEvent(`${row.id} is sick: it stays UP and answers 500, for two minutes at most`);
    } else {
      logEvent(`${row.id} is well again`);
    }
  }
}

function toggleSickness(row) {
  callSickness(row, putRequest({ sick: !row.sick })).catch((error) =>
    logEvent(`${row.id} was not changed: ${error.message}`),
  );
}

/**
 * Polls an instance for as long as its row exists. Only the instance knows whether it is sick: the
 * sickness ends by itself, and another page may change it.
 */
async function pollSickness(row) {
  do {
    if (row.leftAt === null) {
      // A dead instance keeps its last state until it leaves.
      await callSickness(row).catch(() => {});
    }
    await new Promise((resolve) => setTimeout(resolve, SICKNESS_POLL_MS));
  } while (row.tr.isConnected);
}

const instancesOf = ({ servers }) => [...servers.instances, ...servers.inLanes];

/** Adds and removes rows to match the state, and logs the changes of instances. */
function updateRows(state) {
  const now = performance.now();
  const present = new Map(instancesOf(state).map((instance) => [instance.id, instance]));
  for (const [id, instance] of present) {
    const existingRow = rows.get(id);
    const row = existingRow ?? addRow(id);
    const hasJoined = existingRow === undefined || existingRow.leftAt !== null;
    if (previousState !== null && hasJoined) {
      logEvent(`${id} joined`);
    }
    if (existingRow === undefined && previousState === null) {
      row.since = -Infinity;
    }
    if (existingRow !== undefined && existingRow.instance.status !== instance.status) {
      logEvent(`${id} is ${instance.status}`);
    }
    if (existingRow !== undefined && !existingRow.instance.suspect && instance.suspect) {
      logEvent(
        `${id} is a suspect: its node is gone with most of the others, and it stays in use for now`,
      );
    }
    row.leftAt = null;
    row.instance = instance;
  }
  for (const row of rows.values()) {
    if (!present.has(row.id) && row.leftAt === null) {
      row.leftAt = now;
      logEvent(`${row.id} left`);
    }
    if (row.leftAt !== null && now - row.leftAt > GONE_MS) {
      row.tr.remove();
      rows.delete(row.id);
    }
  }
}

/** Returns the badge of a row as [CSS class, text]. */
function badgeOf(row) {
  if (row.leftAt !== null) {
    return ["left", "left"];
  }
  if (row.instance.suspect) {
    return ["suspect", "suspect"];
  }
  if (row.instance.status !== "UP") {
    return ["status", row.instance.status.toLowerCase().replaceAll("_", " ")];
  }
  if (row.sick) {
    return ["sick", "sick"];
  }
  return performance.now() - row.since < NEW_MS ? ["new", "new"] : ["", ""];
}

/** Adds the state to the window, and displays the counts, rates and shares of requests. */
function draw(state) {
  const now = performance.now();
  history.push([now, state]);
  while (history.length > 2 && now - history[0][0] > WINDOW_MS) {
    history.shift();
  }
  const [start, before] = history[0];
  const seconds = Math.max((now - start) / 1000, 0.25);
  const recent = (outcome, id) => (state[outcome][id] ?? 0) - (before[outcome][id] ?? 0);
  const requests = (id) => recent("served", id) + recent("failed", id);
  const sum = Object.keys({ ...state.served, ...state.failed }).reduce(
    (total, id) => total + requests(id),
    0,
  );
  const percent = (count) => (sum === 0 ? 0 : (100 * count) / sum);
  for (const row of rows.values()) {
    const [kind, text] = badgeOf(row);
    row.badge.className = kind === "" ? "" : `badge ${kind}`;
    row.badge.textContent = text;
    row.tr.className = row.leftAt === null ? "" : "gone";
    const { address, port } = row.instance;
    row.address.textContent = address === null ? "no endpoint" : `${address}:${port}`;
    row.bar.style.width = `${percent(recent("served", row.id))}%`;
    row.failedBar.style.width = `${percent(recent("failed", row.id))}%`;
    row.percent.textContent = `${Math.round(percent(requests(row.id)))}%`;
    row.rate.textContent = (requests(row.id) / seconds).toFixed(1);
    row.served.textContent = (state.served[row.id] ?? 0).toLocaleString();
    row.failed.textContent = (state.failed[row.id] ?? 0).toLocaleString();
    row.failed.classList.toggle("bad", recent("failed", row.id) > 0);
    row.button.disabled = row.leftAt !== null || address === null;
  }
  $("up").textContent = instancesOf(state).filter(
    (instance) => instance.status === "UP" && !instance.suspect,
  ).length;
  $("rate").textContent = (sum / seconds).toFixed(1);
  $("total").textContent = Object.values(state.served)
    .reduce((a, b) => a + b, 0)
    .toLocaleString();
  $("failed").textContent = state.failures.toLocaleString();
  $("failed-box").className = state.failures > 0 ? "bad" : "";
  $("nobody").hidden = rows.size > 0;
}

function formatDuration(ms) {
  const seconds = Math.floor(ms / 1000);
  if (seconds < 60) {
    return `${seconds} s`;
  }
  return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

/** Shows the age of the instance list, and logs outages and elections of the ensemble. */
function showFreshness(state) {
  const { servers } = state;
  const pill = $("freshness");
  pill.className = servers.stale ? "pill" : "pill fresh";
  if (!servers.stale) {
    pill.textContent = "up to date";
    const epoch = state.epoch >= 0 ? `, epoch ${state.epoch}` : "";
    $("heard").textContent = `ensemble heard ${(servers.ageMs / 1000).toFixed(1)} s ago${epoch}`;
  } else if (servers.staleSince === null) {
    pill.textContent = `waiting for ${formatDuration(servers.ageMs)}`;
    $("heard").textContent = "no ensemble has answered yet";
  } else {
    pill.textContent = `stale for ${formatDuration(servers.ageMs)}`;
    $("heard").textContent =
      `since ${formatTime(new Date(servers.staleSince))}, the last list stays in use`;
  }
  if (wasStale !== null && wasStale !== servers.stale) {
    logEvent(
      servers.stale ? "the ensemble is lost: the last list stays in use" : "the ensemble is back",
    );
  }
  wasStale = servers.stale;
  if (previousState !== null && state.elections > previousState.elections) {
    logEvent(`a new leader was elected: epoch ${state.epoch} (was ${previousState.epoch})`);
  }
}

let shownLoad = 0;

function showLoad(perSecond) {
  const on = perSecond > 0;
  $("switch").setAttribute("aria-pressed", String(on));
  $("switch").textContent = on ? "Stop the load" : "Start the load";
  if (on && perSecond !== shownLoad) {
    // Update the slider only when the load has changed, because the user may be dragging it.
    $("speed").value = perSecond;
    $("speed-shown").textContent = perSecond;
  }
  shownLoad = perSecond;
}

function putRequest(body) {
  return {
    method: "PUT",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify(body),
  };
}

async function changeLoad(perSecond) {
  await fetch("load", putRequest({ perSecond }));
}

$("speed").addEventListener("input", () => {
  $("speed-shown").textContent = $("speed").value;
});
$("speed").addEventListener("change", () => {
  if ($("switch").getAttribute("aria-pressed") === "true") {
    changeLoad(Number($("speed").value));
  }
});
$("switch").addEventListener("click", () => {
  const isRunning = $("switch").getAttribute("aria-pressed") === "true";
  changeLoad(isRunning ? 0 : Number($("speed").value));
});
$("one").addEventListener("click", () => fetch("rides"));

const stream = new EventSource("live");
stream.addEventListener("state", (message) => {
  const state = JSON.parse(message.data);
  connected = true;
  updateRows(state);
  draw(state);
  showFreshness(state);
  showLoad(state.perSecond);
  previousState = state;
});
stream.addEventListener("error", () => {
  $("freshness").className = "pill lost";
  $("freshness").textContent = "demo-consumer does not answer";
  $("heard").textContent = "";
  if (connected) {
    logEvent("the connection to demo-consumer is lost; trying again");
    connected = false;
    history.length = 0;
  }
});
