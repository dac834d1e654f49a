/** The text output of traces: differences, explanations and exports. */
import { expect, test } from 'vitest';
import { diffText, diffTraces } from '../../sim/trace/diff.ts';
import { differences } from '../../sim/trace/difference.ts';
import { causesText, explain, violationText } from '../../sim/trace/explain.ts';
import { labelOf, type Trace } from '../../sim/trace/format.ts';
import { changedFields } from '../../sim/trace/text/line.ts';
import { readTrace } from '../../sim/trace/file/read.ts';
import { mermaidMessages, jsonLines, traceInfo } from '../../sim/trace/text/render.ts';
import { textLines, traceMermaid } from '../../sim/trace/text/render.ts';
import { traceShiviz } from '../../sim/trace/text/shiviz.ts';
import { expectGolden } from '../helpers/golden.ts';
import { recordPinger, stormy, type PingerSetup } from '../helpers/worlds/pinger.ts';

const traceText = (trace: Trace) => [...textLines(trace)].join('');
const traceJsonLines = (trace: Trace) => [...jsonLines(trace)].join('');
const explainText = (trace: Trace, limit = 40) =>
  [violationText(trace), causesText(trace, limit, (event) => event)].filter(Boolean).join('\n');

const setup: PingerSetup = { seed: '7', faults: stormy, limit: 4 };

function record(other: Partial<PingerSetup> = {}, forMs = 400): Trace {
  return readTrace(recordPinger({ ...setup, ...other }, forMs).bytes).trace as Trace;
}

test('the texts of one small trace match the golden file', () => {
  const trace = record();
  const parts = {
    info: traceInfo(trace),
    explain: explainText(trace, 12),
    text: traceText(trace).split('\n').slice(0, 30).join('\n'),
    mermaid: traceMermaid(trace),
    diff: diffText(trace, record({ faults: stormy.slice(1), seed: '7' })),
  };
  const titled = Object.entries(parts).map(([name, text]) => `== ${name}\n${text.trimEnd()}\n`);
  expectGolden('trace-texts.txt', titled.join('\n'));
});

test('two recordings of one run have no difference', () => {
  const diff = diffTraces(record(), record());
  expect(diff).toMatchObject({ header: [], index: null, what: null, state: [] });
  expect(diffText(record(), record())).toMatch(/^the same \d+ events/);
});

test('the first difference is found, with its kind and the states there', () => {
  const left = record({ limit: 1000 });
  const events = left.events.map((event) => structuredClone(event));
  const changed = events.findIndex((event) => event.changes !== undefined);
  const patch = events[changed]?.changes?.[0]?.patches[0];
  if (patch !== undefined) patch.value = 99;
  const diff = diffTraces(left, { ...left, events });
  expect([diff.index, diff.what]).toEqual([changed, 'state']);
  expect(diff.state[0]?.right).toBe(99);
  const shorter = { ...left, events: left.events.slice(0, 9) };
  expect(diffTraces(left, { ...shorter, footer: null }).what).toBe('unknown');
  expect(diffTraces(left, shorter)).toMatchObject({ index: 9, what: 'end', right: null });
  expect(diffText(shorter, left)).toContain('the left trace has ended');
  const late = left.events.map((event, i) => (i === 5 ? { ...event, at: event.at + 1 } : event));
  expect(diffTraces(left, { ...left, events: late })).toMatchObject({ index: 5, what: 'time' });
  const other = record({ seed: '8', limit: 1000 });
  expect(diffTraces(left, other).header).toEqual([{ path: ['seed'], left: '7', right: '8' }]);
});

test('every cause in an explanation happened before the violation, faults included', () => {
  const trace = record();
  const explanation = explain(trace);
  const { causes, chain, violation } = explanation as NonNullable<typeof explanation>;
  expect(causes.at(-1)).toBe(violation.event);
  expect(causes.length).toBeLessThan(trace.events.length);
  expect(chain.length).toBeLessThan(causes.length);
  const faults = trace.events.filter(({ kind }) => kind === 'fault').map(({ index }) => index);
  expect(chain).toEqual(expect.arrayContaining(faults));
  const messages = chain.filter((index) => trace.events[index]?.kind === 'request');
  for (const index of messages) expect(chain).toContain(trace.events[index]?.cause);
});

test('a trace without a violation has nothing to explain', () => {
  expect(explain(record({ limit: 1000 }))).toBeNull();
  expect(explainText(record({ limit: 1000 }))).toBe('no invariant is violated in this trace\n');
});

test('facts that point nowhere do not break an explanation', () => {
  const trace = record();
  const violation = trace.footer?.violation;
  const facts = [
    { text: 'odd', event: 1_000_000 },
    { text: 'odder', event: -5, node: 'n9' },
  ];
  const footer = { ...trace.footer, violation: { ...violation, facts } } as Trace['footer'];
  expect(explainText({ ...trace, footer })).toContain('odder');
});

test('a Mermaid diagram has at most 50 messages and says when it leaves some out', () => {
  const isArrow = (line: string) => /->>|-x/.test(line);
  const long = traceMermaid(record({ limit: 1000 }));
  expect(long.split('\n').filter(isArrow)).toHaveLength(mermaidMessages);
  expect(long).toMatch(/%% 50 of \d+ messages/);
  expect(traceMermaid(record({}, 30))).not.toContain('%%');
});

test('what Mermaid takes for a comment, an entity or an end is text in a diagram', () => {
  const trace = record();
  const [first, ...rest] = trace.events.filter(({ kind }) => kind === 'message');
  const odd = { ...(first as Trace['events'][number]), words: 'is 100%% sure; #1\r\n%%%' };
  const lines = traceMermaid({ ...trace, events: [odd, ...rest] }).split('\n');
  expect(lines.find((line) => line.includes('sure'))).toMatch(
    /is 100#37;% sure#59; #35;1#13;#10;#37;#37;%$/,
  );
});

test('JSON lines can be parsed one by one, and carry identity and label', () => {
  const trace = record();
  const lines = traceJsonLines(trace).trimEnd().split('\n');
  expect(lines).toHaveLength(trace.events.length + 3);
  const values = lines.map((line) => JSON.parse(line) as { event?: { label: string } });
  expect(values[2]?.event?.label).toBe(labelOf(trace.events[0] as Trace['events'][number]));
});

test('texts have one line for each event and no control characters', () => {
  const trace = record();
  expect(traceText(trace).trimEnd().split('\n')).toHaveLength(trace.events.length);
  const all = traceText(trace) + traceInfo(trace) + explainText(trace) + diffText(trace, trace);
  expect(Array.from(all).filter((sign) => sign < ' ' && sign !== '\n')).toEqual([]);
});

test('state changes are shown with the previous value', () => {
  const change = {
    node: 0,
    patches: [
      { op: 'replace' as const, path: ['state', 'role'], value: 'leader', before: 'follower' },
      { op: 'add' as const, path: ['state', 'log', 3], value: { term: 2 } },
      { op: 'remove' as const, path: ['state', 'a b'] },
    ],
  };
  expect(changedFields(change)).toEqual([
    'role: "follower" → "leader"',
    '["a b"] removed',
    'log[3] = {"term":2}',
  ]);
});

test('differences are the outermost places that differ', () => {
  const left = { a: [1, { b: 2 }], c: null, gone: 1 };
  const right = { a: [1, { b: 3 }, 4], c: {}, come: undefined };
  expect(differences(left, right).map(({ path }) => path.join('.'))).toEqual([
    'a.1.b',
    'a.2',
    'c',
    'gone',
  ]);
});

test('ShiViz gets vector clocks: a receipt knows all that its sender knew', () => {
  const trace = record({ limit: 100 });
  const { events } = trace;
  const [format, none, ...lines] = traceShiviz(trace).trimEnd().split('\n');
  expect([format, none]).toEqual([String.raw`(?<host>\S+) (?<clock>\{.*\})\n(?<event>.*)`, '']);
  const clocks = lines
    .filter((_, i) => i % 2 === 0)
    .map((line) => JSON.parse(line.slice(line.indexOf(' '))) as Record<string, number>);
  expect(clocks).toHaveLength(events.length);
  const received = events.filter(({ kind, cause }) => kind === 'message' && cause !== undefined);
  expect(received.length).toBeGreaterThan(10);
  for (const { index, cause } of received) {
    for (const [host, time] of Object.entries(clocks[cause as number] ?? {})) {
      expect(clocks[index]?.[host]).toBeGreaterThanOrEqual(time);
    }
  }
});

test.each([
  [true, true, 'times, messages and states'],
  [true, false, 'times and messages'],
  [false, true, 'times and messages'],
])('equal traces with states (%s, %s) have the same %s', (left, right, compared) => {
  const trace = record({}, 50);
  const having = (states: boolean): Trace =>
    states ? trace : { ...trace, header: { ...trace.header, states } };
  expect(diffText(having(left), having(right))).toContain(` events, ${compared}\n`);
});
