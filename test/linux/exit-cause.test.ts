/** The cause of a server's exit, from what runtimes and loggers print. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { abortIn } from '../../sim/programs/cluster/servers/abort-reason.ts';
import { causeOf } from '../../sim/programs/cluster/servers/cause.ts';

const FULL = '{"level":"panic","msg":"cannot commit","error":"write db: no space left on device"}';
const NIL = [
  'panic: runtime error: invalid memory address or nil pointer dereference',
  'goroutine 7 [running]:',
  'panic({0x1, 0x2})',
  'store.(*Tx).Put(0x0, {0x3, 0x4})',
  'goroutine 8 [select]:',
  'store.bystander()',
];
const causeAfterFullDisk = (code: number, lines: string[]) =>
  causeOf({ end: { code }, lines, diskError: 'earlier' });

test.each<[number, string[], string, boolean, string]>([
  [2, [FULL, 'another line', 'panic: cannot commit'], 'abort', true, 'panic: cannot commit'],
  [2, [FULL, 'panic: index 7 is out of range'], 'abort', false, 'index 7'],
  [2, [FULL, ...NIL], 'fault', false, 'dereference in store.(*Tx).Put'],
  [1, [FULL], 'error', true, 'cannot commit: write db'],
  [2, ['flag provided but not defined'], 'error', false, 'flag'],
  [101, ["thread 'main' panicked at a.rs:1:2:", 'no leader'], 'abort', false, ': no leader'],
  [139, ["# ==> db.c:9 'n > 0' is not true"], 'abort', false, 'n > 0'],
  [0, ['panic: recovered'], 'success', false, 'code 0'],
])('code %i after %j is of the kind %s', (code, lines, kind, isOnDiskError, text) => {
  const expected = { kind, isOnDiskError, text: expect.stringContaining(text) };
  expect(causeAfterFullDisk(code, lines)).toMatchObject(expected);
});

test('only the failing goroutine is kept', () => {
  expect(causeAfterFullDisk(2, NIL).details).toEqual(NIL.slice(0, 4));
});

test('no log excuses a fatal signal on a working disk (seed 1)', () => {
  const logs = fc.array(fc.oneof(fc.string(), fc.constantFrom(FULL, ...NIL)));
  const isBlamed = (lines: string[]) => {
    const { kind, isOnDiskError } = causeOf({ end: { code: 134 }, lines, diskError: 'never' });
    return ['fault', 'abort'].includes(kind) && !isOnDiskError;
  };
  expect(fc.check(fc.property(logs, isBlamed), { seed: 1 }).counterexample).toBe(null);
});

test.each<[string[][], string | undefined]>([
  [
    [
      ['=== PANIC ===', 'panicked at a.rs:2:4:'],
      ['no key', 'Please report this error'],
    ],
    'panicked at a.rs:2:4: no key',
  ],
  [
    [['I raft.cc:3] elected', 'F log.cc:9] Check failed: n > 0']],
    'F log.cc:9] Check failed: n > 0',
  ],
  [[['dial failed'], ['store.c:25: the identity is gone']], 'store.c:25: the identity is gone'],
  [[['free(): invalid pointer']], 'free(): invalid pointer'],
  [[['{"level":"fatal","msg":"no quorum"}']], 'no quorum'],
  [[['dial failed'], ['elected']], undefined],
  [[['=== PANIC ===', '  0: std::panic at a.rs:1', 'Aborting.']], undefined],
])('the reason of an abort after %j is %s', (ticks, reason) => {
  expect(abortIn(ticks).reason).toBe(reason);
});

test('the shortened output of an abort has its reason and its end (seed 1)', () => {
  const noise = fc.array(fc.string(), { maxLength: 80, size: 'max' });
  const property = fc.property(noise, noise, (before, after) => {
    const { printed } = abortIn([before, ['fatal: no key', ...after, 'the end']]);
    expect(printed).toEqual(expect.arrayContaining(['fatal: no key', 'the end']));
    expect(printed.length).toBeLessThan(40);
  });
  fc.assert(property, { seed: 1, numRuns: 30 });
});
