/** The words for rare parts of a trace: programs, long lists, size limits and its origin. */
import { expect, test } from 'vitest';
import { cycleOf } from '../../sim/trace/cycle.ts';
import { momentOf } from '../../sim/trace/explain.ts';
import type { Trace, TraceEvent, TraceFooter, TraceHeader } from '../../sim/trace/format.ts';
import { omittedText } from '../../sim/trace/omitted.ts';
import { hasViolation, seedText } from '../../sim/trace/origin.ts';
import { milliseconds, pathText, valueText } from '../../sim/trace/text/format.ts';
import { shownLabel } from '../../sim/trace/text/json-label.ts';
import { consequences } from '../../sim/trace/text/line.ts';
import { traceInfo } from '../../sim/trace/text/render.ts';
import { range } from '../models/property.ts';

const header = {
  protocol: 'echo',
  seed: '7',
  scenario: { text: 'seed: a/1\n' },
  mutants: [],
  nodes: ['n1', 'n2'],
  clients: ['c1'],
} as unknown as TraceHeader;
const wordsOf = (event: object, protocol = 'echo') =>
  consequences({ ...header, protocol }, { actor: 0, ...event } as TraceEvent);
const patched = (path: string, value: unknown, op = 'replace') => ({
  changes: [{ node: 0, patches: [{ op, path: path.split('.'), value }] }],
});
const logged = (event: string, text: string) => ({ node: 1, event: { event, context: { text } } });

test.each<[object, string[]]>([
  [{ logs: [logged('printed', 'ready'), logged('other', 'hidden')] }, ['logs "ready"']],
  [patched('state.shown', { a: 1, b: 'x' }), ['state a: 1', 'state b: "x"']],
  [patched('state.shown', null), []],
  [patched('state.shown.a.b', false), ['state a.b: false']],
  [patched('state.shown.a', undefined, 'remove'), []],
  [patched('state.memory', 1), []],
  [patched('state.ended', null), []],
  [patched('state.ended', {}), ['exits with code 0']],
  [patched('state.ended', { code: 3 }), ['exits with code 3']],
  [
    patched('state.ended', { code: 1, error: 'Error: enough\n  at main' }),
    ['exits: Error: enough'],
  ],
])('the event %j of a program is told as %j', (event, words) => {
  expect(wordsOf(event, 'programs')).toEqual(words);
});

const lost = { to: 2, type: 'Ack', dropped: 'weather: loss' };
const fields = (count: number) =>
  range(1, count).map((i) => ({ op: 'remove', path: ['state', `f${i}`] }));

test.each<[string, number, (count: number) => object, string, string]>([
  [
    'notes',
    3,
    (count) => ({ logs: range(1, count).map(() => logged('note', 'votes')) }),
    '(n2 votes)',
    '(4 notes in all)',
  ],
  [
    'lost messages',
    9,
    (count) => ({ sends: [{ to: 1 }, ...range(1, count).map(() => lost)] }),
    '(Ack to c1 lost: link fault: loss)',
    '(1 more lost)',
  ],
  [
    'changed nodes',
    9,
    (count) => ({ changes: range(1, count).map(() => ({ node: 1, patches: fields(1) })) }),
    '[n2 f1 removed]',
    '[and 1 more]',
  ],
])('a line names %s up to %i, and counts the rest', (_, most, eventWith, each, rest) => {
  const named = range(1, most).map(() => each);
  expect(wordsOf(eventWith(most))).toEqual(named);
  expect(wordsOf(eventWith(most + 1))).toEqual([...named, rest]);
});

test('a line names three fields, and the outcome of an operation that failed', () => {
  const [three, four] = [3, 4].map((count) =>
    wordsOf({ changes: [{ node: 0, patches: fields(count) }] }),
  );
  expect(three).toEqual(['[f1 removed, f2 removed, f3 removed]']);
  expect(four).toEqual(['[f1 removed, f2 removed, f3 removed, and 1 more]']);
  const outcomes = [{ client: 0, sequence: 4, completion: { type: 'info', error: 'timeout' } }];
  expect(wordsOf({ outcomes })).toEqual(['(c1 #4 info: timeout)']);
});

test('times, paths and values keep their form at the edges', () => {
  expect([0, 7, 999, 1000, 2 ** 32].map(milliseconds)).toEqual([
    '0.000ms',
    '0.007ms',
    '0.999ms',
    '1.000ms',
    '4294967.296ms',
  ]);
  expect(pathText([0, 'a-b', '3', 'x y', '', 'c'])).toBe('[0].a-b.3["x y"][""].c');
  expect([undefined, 'abc', 'abcd'].map((value) => valueText(value, 5))).toEqual([
    'absent',
    '"abc"',
    '"abc…',
  ]);
});

const held = 'the trace reached its size limit and holds only the first 5 of 12 events';

test.each<[object | undefined, string | null, boolean]>([
  [undefined, null, false],
  [{ events: 7, violated: null }, held, false],
  [{ events: 7, violated: 'a/b' }, `${held}; after them, a/b was violated`, true],
])('a trace that omits %j says: %s', (omitted, text, isViolated) => {
  const footer = { counters: { events: 5 }, violation: null, omitted } as TraceFooter;
  expect([omittedText(footer), hasViolation(footer)]).toEqual([text, isViolated]);
});

test.each<[object | null, string]>([
  [null, 'seed 7'],
  [{ search: { runs: 4 } }, 'found by a search'],
  [{ savedBy: { command: 'run', seed: '3' } }, 'seed 3'],
  [{ savedBy: { command: 'run', seed: 'a/1' } }, 'the saved seed'],
  [{ savedBy: { command: 'run', seed: 'a/2' } }, 'seed a/2'],
  [
    { savedBy: { command: 'search', seed: '3' }, search: { runs: 4, strategy: 'swarm' } },
    'search with seed 3, run 4',
  ],
  [{ savedBy: { command: 'search', seed: '3' }, search: { runs: 4 } }, 'search with seed 3'],
  [
    { savedBy: { command: 'property', seed: '3' }, search: { runs: 4, strategy: 'swarm' } },
    'property with seed 3',
  ],
])('with the footer %j, the seed is told as: %s', (footer, text) => {
  expect(seedText({ header, footer: footer as TraceFooter })).toBe(text);
});

test.each([
  [[], 'missing\n'],
  [[1000, 2000, 3500], 'missing; the last event is at 3.500ms\n'],
])('a trace without its end, with events at %j µs, says how far it goes', (times, end) => {
  const trace = { header, events: times.map((at) => ({ at })), snapshots: [], footer: null };
  expect(traceInfo(trace as unknown as Trace).split('unknown: the end of the file is ')[1]).toBe(
    end,
  );
});

test.each([
  [-1, 0, false, 'start'],
  [-1, 5, false, 'end'],
  [0, 5, false, 'event'],
  [1, 5, true, 'event'],
  [1, 5, false, 'end'],
])(
  'a violation of event %i of 2 at %i µs (seen there: %s) happened at the %s',
  (event, at, isSeen, moment) => {
    const events = [{}, isSeen ? { violation: {} } : {}];
    expect(momentOf({ events } as unknown as Trace, { event, at })).toBe(moment);
  },
);

/** A letter is a timer, `.` a message, `!` a fault, and `|` follows the event of the violation. */
test.each<[string, [round: string, rounds: number] | null]>([
  ['aaa|', ['a', 3]],
  ['aa|a', null],
  ['a!aa|', null],
  ['xab.ab.a.b.|c', ['.a.b', 3]],
  ['baabaabaabaa|', ['baa', 4]],
  ['babab|', null],
])('the run %s has the cycle %j', (run, expected) => {
  const kinds: Readonly<Record<string, string>> = { '.': 'message', '!': 'fault' };
  const events = run
    .replace('|', '')
    .split('')
    .map((stem, index) => ({ stem, index, at: 10 * index, kind: kinds[stem] ?? 'timer' }));
  const footer = { violation: { invariant: 'raft/liveness', event: run.indexOf('|') - 1 } };
  const cycle = cycleOf({ events, footer } as unknown as Trace);
  expect(cycle && [cycle.events.map(({ stem }) => stem).join(''), cycle.rounds]).toEqual(expected);
  expect(cycle?.lastUs).toBe(expected === null ? undefined : 10 * expected[0].length);
});

test.each([
  [{}, 'client sends put key=x to n2'],
  [{ skipped: 'it is down' }, 'client cannot send put key=x to n2'],
  [{ kind: 'crash' }, 'fault'],
])('a scripted request with %j is labelled: %s', (more, label) => {
  const fault = { kind: 'request', node: 'n2', command: { type: 'put', key: 'x' }, ...more };
  expect(shownLabel({ stem: 'fault', words: '', fault } as unknown as TraceEvent)).toBe(label);
});
