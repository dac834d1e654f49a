#!/usr/bin/env python3
import asyncio
import signal
import sys

from state import Node

node = Node()


async def retry():
    while True:
        await asyncio.sleep(0.5)
        node.retry()


async def main():
    loop = asyncio.get_running_loop()
    reader = asyncio.StreamReader()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
    retrying = asyncio.create_task(retry())
    loop.add_signal_handler(signal.SIGTERM, retrying.cancel)
    if "habits" in sys.argv:
        child = await asyncio.create_subprocess_exec("echo", "child", stdout=asyncio.subprocess.PIPE)
        assert (await child.communicate())[0] == b"child\n"
        assert await asyncio.to_thread(sum, [1, 2]) == 3
    async for line in reader:
        node.handle(line)


asyncio.run(main())
