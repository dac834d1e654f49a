/** How files and the standard input are read: encodings, limits, and pipes that do not block. */
import { execFileSync, spawn } from 'node:child_process';
import { closeSync, constants, openSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readOpen } from '../../sim/support/io/files.ts';
import { cli, temporaryFolder } from './harness.ts';
import { magic } from '../../sim/trace/index.ts';
import { needsTools } from '../helpers/needs.ts';

const folder = temporaryFolder();
const path = (name: string): string => join(folder, name);

const text = ['invoke', 'ok']
  .map((type) => `{:process 0, :type :${type}, :f :write, :value "é"}\n`)
  .join('');
const little = Buffer.from(`\uFEFF${text}`, 'utf16le');

test.each([
  ['UTF-8 with a BOM', Buffer.from(`\uFEFF${text}`)],
  ['UTF-16LE', little],
  ['UTF-16BE', Buffer.from(little).swap16()],
])('a history in %s is read', async (name, bytes) => {
  writeFileSync(path(`${name}.edn`), bytes);
  expect(await cli(['check', path(`${name}.edn`)])).toMatchObject({ code: 0, err: '' });
});

test.each(['é', 'e'])('UTF-16 without a BOM is refused with the remedy, with %s', async (sign) => {
  writeFileSync(path('bare.edn'), Buffer.from(text.replaceAll('é', sign), 'utf16le'));
  const { code, err } = await cli(['check', path('bare.edn')]);
  expect([code, err]).toEqual([2, expect.stringContaining('UTF-8')]);
});

test('invalid UTF-8 is rejected, because different values could decode alike', async () => {
  writeFileSync(path('latin.edn'), Buffer.from(text, 'latin1'));
  const { code, err } = await cli(['check', path('latin.edn')]);
  expect([code, err]).toEqual([2, expect.stringContaining('expected a history in UTF-8')]);
});

test('a history over the size limit is rejected without being read', async () => {
  writeFileSync(path('large.edn'), '');
  truncateSync(path('large.edn'), 3_000_000_000);
  const { code, err } = await cli(['check', path('large.edn')]);
  expect([code, err]).toEqual([2, expect.stringContaining('expected at most 128 MB')]);
});

test('a non-blocking pipe is waited for, and read no further than needed', () => {
  needsTools('sh', 'mkfifo', 'sleep');
  execFileSync('sh', ['-c', 'mkfifo "$0"', path('pipe')]);
  // Opening a FIFO for reading and writing does not wait for a writer.
  const pipe = openSync(path('pipe'), constants.O_RDWR | constants.O_NONBLOCK);
  spawn('sh', ['-c', 'sleep 0.1; printf history > "$0"', path('pipe')]);
  expect(Buffer.from(readOpen(pipe, 3)).toString()).toBe('history');
  closeSync(pipe);
});

test.each([
  ['validate', 'is too large: expected at most 12 MB', 'name: a'],
  ['validate', 'is a trace, not a scenario', magic],
  ['replay', 'is too large: expected at most 2000 MB', magic],
  ['shrink', 'not a trace (at byte 0)', 'name: a'],
])('%s rejects a file of 3 GB: %s', async (command, why, start) => {
  writeFileSync(path('sparse'), start);
  truncateSync(path('sparse'), 3e9);
  const { code, out, err } = await cli([command, path('sparse')]);
  expect([code, out + err]).toEqual([2, expect.stringContaining(why)]);
});
