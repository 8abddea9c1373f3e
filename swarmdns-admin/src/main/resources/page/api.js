// The client for the node's HTTP API. URLs are relative, so that a reverse proxy can serve the page under any path.
// @ts-nocheck

export const SECRET = "swarmdns-session";

/**
 * Dispatches the server's "zone", "swarm", "obstacle" and "steering" events, "ended" when the session expires, and
 * "connection", whose detail is true while the event stream is connected.
 */
export const events = new EventTarget();

/** @type {Record<string, any>} the API key or session of the signed-in user */
export const me = {};

export const mayEdit = () => me.level !== "READER";
export const isOwner = () => me.level === "OWNER";
export const seesAll = () => !me.zones?.length;

export const secret = () => sessionStorage.getItem(SECRET) ?? localStorage.getItem(SECRET);

/** @param storage localStorage to keep the secret after the tab is closed, or sessionStorage to discard it then */
export function keep(value, storage = localStorage) {
  sessionStorage.removeItem(SECRET);
  localStorage.removeItem(SECRET);
  if (value) storage.setItem(SECRET, value);
}

export const zonePath = (origin) =>
  `zones/${origin.replace(/[^a-z0-9.-]|^\.$/gi, (odd) => `=${odd.charCodeAt(0).toString(16)}`)}`;

export const query = (values) =>
  `?${new URLSearchParams(Object.entries(values).filter(([, value]) => value !== undefined))}`;

export async function request(method, path, body, { accept = "application/json", signal, key } = {}) {
  const url = path.startsWith("/") ? `.${path}` : `api/v1/servers/localhost/${path}`;
  const headers = { "X-API-Key": key ?? secret() ?? "", Accept: accept, "Content-Type": "application/json" };
  const response = await fetch(url, {
    method,
    headers,
    signal,
    body: body instanceof Blob ? body : JSON.stringify(body),
  }).catch(() => {
    throw new Error("This node is not responding. You can open the same page on another node.");
  });
  if (response.ok) return response;
  const { error, problems } = await response
    .json()
    .catch(() => ({ error: `The request failed: ${response.status} ${response.statusText}.` }));
  const hasEnded = response.status === 401 && me.name && key === undefined;
  throw Object.assign(
    new Error(hasEnded ? "Your session has ended. Sign in again in another tab, then continue here." : error),
    { status: response.status, problems: hasEnded ? undefined : problems },
  );
}

export async function send(method, path, body) {
  const text = await (await request(method, path, body)).text();
  return text && JSON.parse(text);
}

/** Sends one request with an API key instead of the user's credentials. */
export async function sendWithKey(key, method, path, body) {
  const response = await request(method, path, body, { key }).catch((error) => {
    throw error.status === 401 ? new Error("This API key is unknown, expired or revoked.") : error;
  });
  return response.json();
}

export const get = (path) => send("GET", path);

/** Has the node convert typed names, TTLs and record data, with the same rules and warnings as swarmctl. */
export const convert = (typed) => send("POST", "input", typed);

const tell = (name, detail) => events.dispatchEvent(new CustomEvent(name, { detail }));

/** The path of the event stream, with the optional events that the current view needs. */
let eventsPath = "events";

/** Requests an optional kind of event until the signal aborts. */
export function subscribe(name, signal) {
  if (signal.aborted) return;
  eventsPath = `events?${name}`;
  signal.addEventListener("abort", () => {
    eventsPath = "events";
  });
}

/** Reads the event stream. A hidden tab disconnects, because browsers allow only six connections per server. */
async function readEvents(path) {
  const stop = new AbortController();
  let silence = setTimeout(() => stop.abort(), 8000);
  const response = await request("GET", path, undefined, { accept: "text/event-stream", signal: stop.signal });
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  tell("connection", true);
  let rest = "";
  for (let piece = await reader.read(); !piece.done && !document.hidden; piece = await reader.read()) {
    clearTimeout(silence);
    silence = setTimeout(() => stop.abort(), 8000);
    const blocks = (rest + piece.value).split("\n\n");
    rest = blocks.pop();
    for (const block of blocks) {
      const [, name, data] = block.match(/^event: (\w+)\ndata: (.*)$/s) ?? [];
      if (name) tell(name, JSON.parse(data));
    }
    if (path !== eventsPath) break;
  }
  stop.abort();
}

export async function listen() {
  let ended;
  for (;;) {
    const path = eventsPath;
    if (!document.hidden && secret() !== ended) {
      const used = secret();
      await readEvents(path).catch((error) => {
        if (error.status === 401) ended = used;
        tell(error.status === 401 ? "ended" : "connection", false);
      });
    }
    if (path === eventsPath) await new Promise((resolve) => setTimeout(resolve, 2000));
  }
}
