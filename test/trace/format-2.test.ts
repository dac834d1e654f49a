/**
 * Traces from the first version with format 2, in the folder next to this file. They must stay
 * readable and are never regenerated.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openStore } from '../../sim/report/viewer/model/store.ts';
import { readTrace, stateAt, traceInfo, writeTrace } from '../../sim/trace/index.ts';
import { cli } from '../cli/harness.ts';

const kept = [
  ['figure-8', '1187387940b330e2', 'raft/leader-completeness', 35],
  ['lock-violated', 'f3fc9ed3f9d5c382', 'lock/mutual-exclusion', 102],
  ['lock-holds', '41b8308ee135e65b', null, 543],
  ['clients', 'aa04554a368405d9', null, 144],
] as const;

const fileOf = (name: string) => join(import.meta.dirname, 'format-2', `${name}.msgpack`);

test.each(kept)(
  '%s is read whole, and written again with the same bytes',
  (name, hash, id, count) => {
    const bytes = readFileSync(fileOf(name));
    const { trace, problem } = readTrace(bytes);
    expect(problem).toBeNull();
    if (trace === null) throw new Error('nothing was read');
    expect(trace.events).toHaveLength(count);
    expect(trace.footer).toMatchObject({ hash });
    expect(trace.footer?.violation?.invariant ?? null).toBe(id);
    expect(traceInfo(trace)).toContain('trace format 2');
    expect(Buffer.from(writeTrace(trace)).equals(bytes)).toBe(true);
    expect(openStore(bytes).store?.count).toBe(count);
  },
);

test('the states in them are those of the run', () => {
  const stateOf = (name: string) => {
    const { trace } = readTrace(readFileSync(fileOf(name)));
    return trace === null ? [] : stateAt(trace, trace.events.length - 1).map(({ state }) => state);
  };
  expect(stateOf('figure-8')[4]).toMatchObject({ role: 'leader', currentTerm: 5 });
  const holders = stateOf('lock-violated').filter((state) => (state as { holds: boolean }).holds);
  expect(holders).toHaveLength(2);
});

test.each(kept)('%s is explained and exported by the command line', async (name, hash, id) => {
  const path = fileOf(name);
  expect((await cli(['trace', 'info', path])).out).toContain(hash);
  expect((await cli(['explain', path])).out).toContain(id ?? 'no invariant is violated');
  for (const format of ['text', 'jsonl', 'mermaid', 'shiviz']) {
    expect((await cli(['trace', 'export', '--format', format, path])).code).toBe(0);
  }
});
