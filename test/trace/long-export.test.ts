/** `trace export` of a trace that does not fit into the heap. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect } from 'vitest';
import { frameHead, FrameType, magic, messagePackParts } from '../../sim/trace/index.ts';
import { jsonLines, readTrace, traceMermaid, type Trace } from '../../sim/trace/index.ts';
import { cli, cliProcess, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const path = join(folder, 'long.msgpack');
const TINY_HEAP = ['--max-old-space-size=48', '--max-semi-space-size=2'];

let trace: Trace;
beforeAll(async () => {
  await cli(['scenarios/split-brain.yaml', '--set', 'duration=25s', '--out', path]);
  trace = readTrace(readFileSync(path)).trace as Trace;
});

slow.each([
  ['jsonl', () => Buffer.from([...jsonLines(trace)].join(''))],
  ['msgpack', () => Buffer.concat([...messagePackParts(trace)])],
  ['mermaid', () => Buffer.from(traceMermaid(trace))],
])('as %s, it has the bytes of an export from memory', (format, expected) => {
  const out = join(folder, `export-${format}`);
  const { code, err } = cliProcess(['trace', 'export', path, '-f', format, '-o', out], TINY_HEAP);
  expect(code, err).toBe(0);
  const written = readFileSync(out);
  // A diagram ends with the comment by which Schism knows its own file.
  const end = format === 'mermaid' ? written.lastIndexOf('%% Schism wrote') : undefined;
  expect(written.subarray(0, end).equals(expected())).toBe(true);
});

slow('it is refused if one frame does not fit', () => {
  const wide = join(folder, 'wide.msgpack');
  const frame = Buffer.alloc(frameHead + 20_000_000);
  frame.writeUInt8(FrameType.events);
  frame.writeUInt32LE(frame.length - frameHead, 1);
  writeFileSync(wide, magic);
  appendFileSync(wide, frame);
  const { code, err } = cliProcess(['trace', 'export', wide], TINY_HEAP);
  expect(err).toContain('NODE_OPTIONS=--max-old-space-size=');
  expect(code).toBe(2);
});
