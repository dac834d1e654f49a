#!/usr/bin/env python3
import select
import sys
import time

from state import Node

node, due = Node(), 0
stdin = open(sys.stdin.fileno(), "rb", buffering=0)
while True:
    if select.select([stdin], [], [], 0)[0]:
        node.handle(stdin.readline())
    if time.time() > due:
        due = time.time() + 0.5
        node.retry()
