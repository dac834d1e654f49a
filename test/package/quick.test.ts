/** The bundle of the command line never meets code of the user's. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { quickKind } from '../../sim/cli/quick.ts';
import { readTrace, writeTrace, type Trace } from '../../sim/trace/index.ts';
import { temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();
const file = join(folder, 'own.yaml');
const stored = 'traces/raft/vote-not-persisted.msgpack';

test.each([
  ['--help', 'help'],
  ['search --help', 'help'],
  ['scenarios/split-brain.yaml --seed 7', 'run'],
  ['validate scenarios/split-brain.yaml', 'validate'],
  ['run scenarios/split-brain.yaml scenarios/programs/lock.yaml', null],
  ['run -', null],
  ['search scenarios/split-brain.yaml', 'search'],
  ['search scenarios/programs/lock.yaml', null],
  [`replay ${stored}`, 'replay'],
  [`trace export --format mermaid ${stored}`, 'trace'],
  ['replay package.json', null],
  ['list', null],
])('the quick start of `schism %s` is %s', (line, kind) => {
  expect(quickKind(line.split(' '))).toBe(kind);
});

test.each([
  ['plainly', 'protocol: ../lock.ts'],
  ['with escapes', String.raw`protocol: ".\x2flock.ts"`],
  ['in UTF-16', Buffer.from('# mine\nprotocol: ./lock.ts', 'utf16le')],
])('a scenario that names a module %s starts the ordinary way', (_how, text) => {
  writeFileSync(file, text);
  expect(quickKind([file])).toBeNull();
});

test.each([
  ['a module', 'protocol: ./lock.ts', null],
  ['a module far down', `${'# a remark\n'.repeat(7000)}protocol: ./lock.ts`, null],
  ['a module behind all that is read', `${'#\n'.repeat(60_000)}protocol: ./lock.ts`, null],
  ['a module, with a length that reads as a comment', 'protocol: ./a.ts'.padEnd(0x0a23), null],
  ['programs', 'program: worker.ts', null],
  ['a path in a comment alone', '# $schema=../schema.json\nprotocol: raft\n', 'replay'],
])('the quick start of a trace whose scenario names %s', (_what, text, kind) => {
  const trace = readTrace(readFileSync(stored)).trace as Trace;
  const header = { ...trace.header, scenario: { ...trace.header.scenario, text } };
  const path = join(folder, 'own.msgpack');
  writeFileSync(path, writeTrace({ ...trace, header }));
  expect(quickKind(['replay', path])).toBe(kind);
});
