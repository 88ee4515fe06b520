/** @file The disk, the last backup and the MQTT service of the DataNode that serves the console. */
import { definitions } from "../ui/controls.js";
import { h } from "../ui/dom.js";
import { formatAge, formatBytes, formatCount, plural } from "../ui/format.js";
import { notice } from "../ui/states.js";

/** @typedef {import("../app/api.js").NodeStatus} NodeStatus */

/** Less free space than this share of the disk is highlighted. */
const LOW_DISK_SHARE = 0.1;

/** @param {NodeStatus} status */
export function statusCard(status) {
  const {
    dataNodeId,
    freeDiskBytes,
    totalDiskBytes,
    lastBackupAgeMs,
    mqttConnections,
    mqttBrokerSubscribed,
  } = status;
  const hasMqtt = mqttConnections !== null || mqttBrokerSubscribed !== null;
  const hasBackup = lastBackupAgeMs !== null;
  const broker = mqttBrokerSubscribed
    ? figure("Subscribed")
    : figure("Not subscribed", "", "error");
  return h(
    "section",
    { class: "card", "aria-label": "This node" },
    h(
      "header",
      {},
      h("h2", {}, "This node"),
      h("span", { class: "muted" }, `DataNode ${dataNodeId}`),
    ),
    h(
      "div",
      { class: "stack padded" },
      status.problems.map((problem) => notice("warn", problem)),
      definitions("figures", [
        [
          "Free disk",
          figure(
            formatBytes(freeDiskBytes),
            `of ${formatBytes(totalDiskBytes)}`,
            freeDiskBytes < LOW_DISK_SHARE * totalDiskBytes ? "warn" : "",
          ),
        ],
        [
          "Last backup",
          figure(
            hasBackup ? formatAge(lastBackupAgeMs) : "None",
            hasBackup ? "" : "Run ./sluice backup",
          ),
        ],
        [
          "MQTT listener",
          mqttConnections === null
            ? figure("Off")
            : figure("On", plural(mqttConnections, "connection")),
        ],
        ["MQTT broker", mqttBrokerSubscribed === null ? figure("None") : broker],
        [
          "MQTT messages",
          hasMqtt
            ? figure(
                formatCount(status.mqttStoredMessages),
                `stored, and ${formatCount(status.mqttRejectedMessages)} rejected`,
              )
            : null,
        ],
      ]),
    ),
  );
}

/**
 * @param {string} value
 * @param {string} [detail]
 * @param {import("../ui/controls.js").Tone | ""} [tone]
 */
function figure(value, detail, tone) {
  return [h("span", { class: tone && `toned ${tone}` }, value), h("small", {}, detail)];
}
