"""A PLC made of asyncua. TestPlc describes its arguments, its variables and its commands."""

import asyncio
import json
import sys
from datetime import datetime, timezone
from pathlib import Path

from asyncua import Server, ua
from asyncua.crypto.cert_gen import setup_self_signed_certificate
from asyncua.crypto.permission_rules import User, UserRole
from cryptography.x509.oid import ExtendedKeyUsageOID

PORT, DIRECTORY, FLAGS = sys.argv[1], Path(sys.argv[2]), sys.argv[3:]
URI = "urn:test:plc"


class Users:
    def get_user(self, server, username=None, password=None, certificate=None):
        return User(role=UserRole.User) if (username, password) == ("reader", "secret") else None


async def create_server():
    key, certificate = DIRECTORY / "key.pem", DIRECTORY / "certificate.der"
    if not certificate.exists():
        await setup_self_signed_certificate(key, certificate, URI, "localhost", [ExtendedKeyUsageOID.SERVER_AUTH], {})
    server = Server(user_manager=Users())
    await server.init()
    await server.set_application_uri(URI)
    server.set_endpoint(f"opc.tcp://127.0.0.1:{PORT}")
    server.set_security_policy([ua.SecurityPolicyType.Aes256Sha256RsaPss_SignAndEncrypt])
    await server.load_certificate(certificate)
    await server.load_private_key(key)
    if "short-queues" in FLAGS:
        server.iserver.max_monitored_item_queue_size = 8
    return server


async def main():
    server = await create_server()
    if "renumbered" in FLAGS:
        await server.register_namespace("urn:test:library")
    program = await server.register_namespace("urn:test:program")
    press = await server.nodes.objects.add_object(program, "Press")
    variables = {}

    async def set_value(name, data_type, value, status="Good", time=None):
        variant = ua.Variant(value, ua.VariantType[data_type])
        if name not in variables:
            variables[name] = await press.add_variable(ua.NodeId(name, program), f"{program}:{name}", variant)
        code = ua.StatusCode(getattr(ua.StatusCodes, status))
        data = ua.DataValue(variant, code, SourceTimestamp=time or datetime.now(timezone.utc))
        await server.write_attribute_value(variables[name].nodeid, data)

    async def count():
        path = DIRECTORY / "counter.log"
        counter = len(path.read_text().splitlines())
        with path.open("a", buffering=1) as log:
            while True:
                counter += 1
                now = datetime.now(timezone.utc)
                log.write(f"{counter} {int(now.timestamp()) * 1000 + now.microsecond // 1000}\n")
                await set_value("Counter", "Int32", counter, time=now)
                await asyncio.sleep(0.25)

    await set_value("Oil temperature", "Double", 41.5, time=datetime(2020, 1, 1, tzinfo=timezone.utc))
    unit = ua.EUInformation(DisplayName=ua.LocalizedText("°C"))
    await variables["Oil temperature"].add_property(program, "EngineeringUnits", unit)
    await set_value("Recipe", "String", "lid")
    curve = await press.add_variable(program, "Curve", [1.5] * 1000)
    await curve.write_value_rank(1)
    await curve.write_array_dimensions([1000])
    counting = asyncio.create_task(count())
    await server.start()
    print("ready", flush=True)

    while line := await asyncio.to_thread(sys.stdin.readline):
        command, *words = json.loads(line)
        if command == "set":
            await set_value(*words)
        elif command == "remove":
            await server.delete_nodes([variables.pop(words[0])])
        elif command == "freeze":
            for subscription in server.iserver.subscription_service.subscriptions.values():
                await subscription.stop()
    counting.cancel()


asyncio.run(main())
