/**
 * @file The time zone that SET TIME_ZONE has chosen for the Query page. Requests share no session, so the browser tab
 * keeps it for as long as the login lasts, and sends it with each statement.
 */
import { currentLogin } from "../app/api.js";
import { joinTokens } from "../sql/script.js";

const KEY = "sluice.zone";
const SET_ZONE = /^SET\s+TIME_ZONE\s*=\s*(['"]?)([\w\s/:+-]+)\1$/i;

/**
 * Returns undefined while the browser's zone applies.
 * @returns {string | undefined}
 */
export function chosenZone() {
  const stored = JSON.parse(sessionStorage.getItem(KEY) ?? "null");
  return stored?.login === currentLogin()?.csrfToken ? stored?.zone : undefined;
}

/** @param {string} zone */
export function chooseZone(zone) {
  sessionStorage.setItem(KEY, JSON.stringify({ login: currentLogin()?.csrfToken, zone }));
}

/**
 * Returns the zone of a SET TIME_ZONE statement, and undefined for any other statement. The node accepts the statement
 * only in a request that has this zone, so a misreading cannot pass unnoticed.
 * @param {string} statement
 * @throws {Error} if the browser cannot show times in that zone
 */
export function zoneSetBy(statement) {
  const zone = SET_ZONE.exec(joinTokens(statement, ["comment"]))?.[2]
    ?.replace(/\s/g, "")
    .replace(/^Z$/, "UTC");
  try {
    new Intl.DateTimeFormat("en", { timeZone: zone });
  } catch {
    throw new Error(`The time zone ${zone} is unknown. Use a form like +01:00 or Europe/Berlin.`);
  }
  return zone;
}
