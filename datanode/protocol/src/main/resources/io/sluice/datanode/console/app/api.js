/** @file Calls the node's public HTTP API, and keeps the login. */

/**
 * @typedef {{name: string, type: string}} Column
 * @typedef {{user: string, csrfToken: string}} Login
 * @typedef {Record<string, string | null | undefined>} Row A row whose values are read by column name.
 */

/**
 * The result of a statement. Values are text, so that 64-bit integers keep their precision.
 * @typedef {object} Result
 * @property {Column[]} columns empty if the statement returns no rows
 * @property {(string | null)[][]} rows
 * @property {boolean} truncated whether the result has more rows
 * @property {string} note
 * @property {number} serverTime milliseconds since 1970
 */

const LOGIN_KEY = "sluice.login";
const NOT_LOGGED_IN = 802;

/** The status code of a missing privilege. */
export const NO_PERMISSION = 803;

/** A request failed. The message is for the user. */
export class ApiError extends Error {
  /**
   * @param {string} message
   * @param {number} [code] Sluice's status code, if the node answered
   */
  constructor(message, code) {
    super(message);
    this.code = code;
  }
}

/**
 * Returns a handler for `catch` that replaces the error of a missing privilege with a value.
 * @template T
 * @param {T} value
 */
export function ifForbidden(value) {
  return (/** @type {unknown} */ error) => {
    if (error instanceof ApiError && error.code === NO_PERMISSION) {
      return value;
    }
    throw error;
  };
}

/**
 * The login that this tab shows, and the only one that it sends. The tabs of a browser share the cookie, so each follows
 * the stored login when another tab changes it.
 */
let login = storedLogin();
let loginLifetime = new AbortController();

/** @type {(reason?: string) => void} */
let loginChanged = () => {};

/** @param {typeof loginChanged} listener called with the reason for a logout that the user has not asked for */
export function onLoginChanged(listener) {
  loginChanged = listener;
  addEventListener("storage", () => followStoredLogin("You have logged out in another tab."));
}

/** @returns {Login | null} */
function storedLogin() {
  return JSON.parse(localStorage.getItem(LOGIN_KEY) ?? "null");
}

/** @param {string} [reason] */
function followStoredLogin(reason) {
  const stored = storedLogin();
  if (stored?.csrfToken !== login?.csrfToken) {
    login = stored;
    loginLifetime.abort();
    loginLifetime = new AbortController();
    loginChanged(reason);
  }
}

/**
 * Returns to the login form, unless another tab has logged in meanwhile.
 * @param {string} [reason] shown there
 */
export function forgetLogin(reason) {
  if (storedLogin()?.csrfToken === login?.csrfToken) {
    localStorage.removeItem(LOGIN_KEY);
  }
  followStoredLogin(reason);
}

export function currentLogin() {
  return login;
}

/** Returns a signal that is aborted when the current login ends. */
export function loginSignal() {
  return loginLifetime.signal;
}

/**
 * @param {string} user
 * @param {string} password
 */
export async function logIn(user, password) {
  const answer = await send("login", { body: {}, headers: passwordHeader(user, password) });
  localStorage.setItem(LOGIN_KEY, JSON.stringify(answer));
  followStoredLogin();
}

/**
 * @param {string} user
 * @param {string} password
 */
function passwordHeader(user, password) {
  const bytes = new TextEncoder().encode(`${user}:${password}`);
  return {
    Authorization: `Basic ${btoa(String.fromCharCode(...bytes))}`,
    "Sluice-User": encodeURIComponent(user),
  };
}

/** Ends the login. The browser forgets it even if the node cannot be reached. */
export async function logOut() {
  const ended = loginSignal();
  try {
    await sendLoggedIn("logout", { body: {} });
  } catch {
    // Without the token that is removed below, the cookie grants nothing.
  }
  if (!ended.aborted) {
    forgetLogin();
  }
}

/**
 * @typedef {object} StatementOptions
 * @property {AbortSignal} [signal]
 * @property {number} [rowLimit]
 * @property {string} [timeZone] the browser's by default
 * @property {string} [password] the user's, which the node then checks instead of the login
 */

/**
 * Executes one statement.
 * @param {string} sql
 * @param {StatementOptions} [options]
 * @returns {Promise<Result>}
 */
export function execute(
  sql,
  { signal, rowLimit = 100_000, timeZone = browserZone(), password } = {},
) {
  const request = { body: { sql, rowLimit }, headers: { "Time-Zone": timeZone }, signal };
  if (password === undefined) {
    return sendLoggedIn("sql", request);
  }
  const headers = { ...request.headers, ...passwordHeader(login?.user ?? "", password) };
  return send("sql", { ...request, headers });
}

/**
 * Executes one statement and returns its rows by column name.
 * @param {string} sql
 * @param {StatementOptions} [options]
 */
export async function selectRows(sql, options) {
  return namedRows(await execute(sql, options));
}

/**
 * @param {Result} result
 * @returns {Row[]}
 */
export function namedRows({ columns, rows }) {
  return rows.map((row) => Object.fromEntries(columns.map(({ name }, i) => [name, row[i]])));
}

/**
 * The recent history of the DataNode that serves the console.
 * @typedef {{dataNodeId: number, times: number[], metrics: Record<string, (number | null)[]>}} History
 */

/**
 * @param {string | null} pipe the name of a pipe, or null for the node itself
 * @param {AbortSignal} signal
 * @returns {Promise<History>}
 */
export function fetchHistory(pipe, signal) {
  const query = pipe === null ? "" : `?${new URLSearchParams({ pipe })}`;
  return sendLoggedIn(`history${query}`, { signal });
}

/**
 * @typedef {object} Access
 * @property {string[]} privileges
 * @property {string} accountId
 * @property {import("../sql/timestamps.js").Precision} timestampPrecision
 * @property {boolean} [defaultRootPassword]
 */

/**
 * @param {AbortSignal} signal
 * @returns {Promise<Access>}
 */
export function fetchAccess(signal) {
  return sendLoggedIn("access", { signal });
}

/**
 * The state of the DataNode that serves the console. A figure of a disabled MQTT service is null.
 * @typedef {object} NodeStatus
 * @property {number} dataNodeId
 * @property {{type: string, id: number, host: string, port: number}[]} nodes all that it knows
 * @property {number} freeDiskBytes
 * @property {number} totalDiskBytes
 * @property {number | null} lastBackupAgeMs
 * @property {number | null} mqttConnections
 * @property {number | null} mqttBrokerSubscribed 1 or 0
 * @property {number} mqttStoredMessages
 * @property {number} mqttRejectedMessages
 * @property {string[]} problems
 */

/**
 * @param {AbortSignal} signal
 * @returns {Promise<NodeStatus>}
 */
export function fetchNodeStatus(signal) {
  return sendLoggedIn("node", { signal });
}

/**
 * Returns the table of a data link.
 * @param {string} link the part after `/data/`
 * @returns {Promise<Blob>}
 */
export function fetchTable(link) {
  return sendLoggedIn(`data/${link}`, { read: readTable });
}

/** @param {Response} response */
async function readTable(response) {
  return response.ok
    ? response.blob()
    : { message: await response.text(), code: response.status === 401 ? NOT_LOGGED_IN : undefined };
}

export function browserZone() {
  return new Intl.DateTimeFormat().resolvedOptions().timeZone ?? "UTC";
}

/**
 * @param {string} route
 * @param {object} options
 * @param {object} [options.body] makes the request a POST
 * @param {Record<string, string>} [options.headers]
 * @param {AbortSignal} [options.signal]
 * @param {(response: Response) => Promise<any>} [options.read] JSON by default
 * @returns {Promise<any>}
 */
async function send(route, { body, headers, signal, read = (response) => response.json() }) {
  let response, answer;
  try {
    response = await fetch(`../api/v1/${route}`, {
      method: body ? "POST" : "GET",
      headers: { "Content-Type": "application/json", ...headers },
      body: JSON.stringify(body),
      signal,
    });
    answer = await read(response);
  } catch {
    throw new ApiError(
      response && !response.ok
        ? `The server answered with HTTP status ${response.status}.`
        : "The node does not answer. Check that it is running and reachable.",
    );
  }
  if (!response.ok) {
    throw new ApiError(answer.message, answer.code);
  }
  return answer;
}

/** @type {typeof send} */
export async function sendLoggedIn(route, options) {
  const ended = loginSignal();
  try {
    return await send(route, {
      ...options,
      headers: { ...options.headers, "X-CSRF-Token": login?.csrfToken ?? "" },
    });
  } catch (error) {
    // A late answer to an earlier login must not end the current one.
    if (error instanceof ApiError && error.code === NOT_LOGGED_IN && !ended.aborted) {
      forgetLogin("Your session has ended. Log in again.");
    }
    throw error;
  }
}
