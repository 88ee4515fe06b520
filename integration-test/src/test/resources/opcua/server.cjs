// A PLC made of node-opcua. TestPlc describes its arguments, its variables and its commands.
const [port, directory, ...flags] = process.argv.slice(2);
const fs = require("node:fs");
const readline = require("node:readline");
const ua = require("node-opcua");

async function main() {
  const certificates = (name) =>
    new ua.OPCUACertificateManager({
      rootFolder: `${directory}/${name}`,
      automaticallyAcceptUnknownCertificate: !flags.includes("distrustful"),
    });
  const server = new ua.OPCUAServer({
    host: "127.0.0.1",
    hostname: "127.0.0.1",
    port: Number(port),
    allowAnonymous: false,
    serverCapabilities: flags.includes("three-items") ? { maxMonitoredItems: 3 } : {},
    securityModes: [ua.MessageSecurityMode.SignAndEncrypt],
    serverCertificateManager: certificates("pki"),
    userCertificateManager: certificates("users"),
    userManager: { isValidUser: (user, password) => ["reader", "fitter"].includes(user) && password === "secret" },
  });
  await server.initialize();
  const space = server.engine.addressSpace;
  if (flags.includes("renumbered")) {
    space.registerNamespace("urn:test:library");
  }
  const program = space.registerNamespace("urn:test:program");
  const press = program.addObject({ organizedBy: space.rootFolder.objects, browseName: "Press" });
  const variables = new Map();

  function set(name, dataType, value, status = "Good", time = new Date()) {
    if (!variables.has(name)) {
      const options = { componentOf: press, browseName: name, nodeId: `s=${name}`, dataType, valueRank: Array.isArray(value) ? 1 : -1 };
      variables.set(name, program.addVariable(options));
    }
    const arrayType = Array.isArray(value) ? "Array" : "Scalar";
    variables.get(name).setValueFromSource({ dataType, value, arrayType }, ua.StatusCodes[status], time);
  }

  variables.set(
    "Oil temperature",
    program.addAnalogDataItem({
      componentOf: press,
      browseName: "Oil temperature",
      dataType: "Double",
      engineeringUnits: ua.standardUnits.degree_celsius,
      engineeringUnitsRange: { low: 0, high: 200 },
    }),
  );
  set("Oil temperature", "Double", 41.5, "Good", new Date("2020-01-01"));
  set("Recipe", "String", "lid");
  program.addVariable({ componentOf: press, browseName: "Curve", dataType: "Double", valueRank: 1, arrayDimensions: [1000] });

  if (flags.includes("dead-oven")) {
    const oven = program.addObject({ organizedBy: space.rootFolder.objects, browseName: "Oven" });
    const browse = server._on_BrowseRequest;
    server._on_BrowseRequest = (message, channel) => {
      if (!message.request.nodesToBrowse.some((one) => ua.sameNodeId(one.nodeId, oven.nodeId))) {
        return browse.call(server, message, channel);
      }
      const responseHeader = { serviceResult: ua.StatusCodes.BadNoCommunication };
      return channel.send_response("MSG", new ua.ServiceFault({ responseHeader }), message);
    };
  }

  const log = `${directory}/counter.log`;
  let counter = fs.readFileSync(log, "utf8").split("\n").length;
  function count() {
    const now = new Date();
    fs.appendFileSync(log, `${counter} ${now.getTime()}\n`);
    set("Counter", "Int32", counter++, "Good", now);
    setTimeout(count, 250);
  }
  count();
  await server.start();
  console.log("ready");

  for await (const line of readline.createInterface({ input: process.stdin })) {
    const [command, ...words] = JSON.parse(line);
    if (command === "set") {
      set(...words);
    } else if (command === "remove") {
      space.deleteNode(variables.get(words[0]));
      variables.delete(words[0]);
    } else {
      throw new Error(`unknown command ${command}`);
    }
  }
  process.exit(0);
}

main();
