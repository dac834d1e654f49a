/** The bundle of the command line never meets code of the user's. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { quickKind } from '../../sim/cli/quick.ts';
import { temporaryFolder } from '../cli/harness.ts';

const file = join(temporaryFolder(), 'own.yaml');

test.each([
  ['--help', 'help'],
  ['search --help', 'help'],
  ['scenarios/split-brain.yaml --seed 7', 'run'],
  ['validate scenarios/split-brain.yaml', 'validate'],
  ['run scenarios/split-brain.yaml scenarios/programs/lock.yaml', null],
  ['run -', null],
  ['search scenarios/split-brain.yaml', null],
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
