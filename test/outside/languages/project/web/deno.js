#!/usr/bin/env -S deno run
import { start } from './state.js';

const handle = start(Deno.args);
let rest = '';
for await (const text of Deno.stdin.readable.pipeThrough(new TextDecoderStream())) {
  const lines = (rest + text).split('\n');
  rest = lines.pop();
  for (const line of lines) handle(line);
}
