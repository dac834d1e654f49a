#!/usr/bin/env bun
import { start } from './state.js';

const handle = start(Bun.argv);
for await (const line of console) if (line) handle(line);
