/** Plain data in a user's state survives a trace. Anything else is rejected with a reason. */
import { expect, test } from 'vitest';
import { subject } from '../../sim/load/run/subject.ts';
import { joinParts, readTrace, stateAt } from '../../sim/trace/index.ts';
import { replayPrepared, runScenario } from '../../sim/trace/run-scenario.ts';
import { protocol as lock } from '../examples/lock.ts';

const cluster = { protocol: './keeper.ts', cluster_config: { nodes: 3 }, duration: '1s' };

/** The lock, of which each node also keeps something when it wants the lock. */
function keeper(act: (state: Record<string, unknown>) => void, after = 'want') {
  const handlers = { ...lock.onTimer } as Record<string, (...given: never[]) => void>;
  const before = handlers[after];
  const wrapped = (...given: never[]) => {
    act(given[0] as unknown as Record<string, unknown>);
    before?.(...given);
  };
  return subject(cluster, { protocol: { ...lock, onTimer: { ...handlers, [after]: wrapped } } });
}

const deep = (levels: number): unknown => (levels === 0 ? 1 : { in: deep(levels - 1) });
const circle: { self?: unknown } = {};
circle.self = [circle];

test.each([
  ['a Set', { all: new Set([1]) }, 'its state.kept.all is a Set'],
  ['a Map in a list', [0, new Map()], 'its state.kept[1] is a Map'],
  ['a Date', new Date(0), 'its state.kept is a Date'],
  ['a typed array', { of: Uint8Array.of(1) }, 'its state.kept.of is a Uint8Array'],
  ['a bigint', [{ n: 1n }], 'its state.kept[0].n is a bigint'],
  ['a function', { later: { f: () => 1 } }, 'its state.kept.later.f is a function'],
  ['a symbol', Symbol('x'), 'its state.kept is a symbol'],
  ['undefined in a list', [1, undefined, 3], 'its state.kept[1] is undefined'],
  // oxlint-disable-next-line no-sparse-arrays -- a hole is what is refused
  ['a hole in a list', [1, , 3], 'its state.kept[1] is undefined'],
  ['a circle', circle, 'its state.kept.self[0] contains itself'],
  ['too many levels', deep(200), 'is nested more than 80 levels deep'],
])('%s in a state is refused where a handler leaves it', (_what, value, sentence) => {
  const run = () =>
    runScenario(keeper((state) => void (state['kept'] = value)).prepare('1'), { observers: [] });
  expect(run).toThrow(/^\.\/keeper\.ts: want at n[23] failed: /);
  expect(run).toThrow(sentence);
});

test('any data comes back from a trace, which replays', () => {
  const text = `\uFEFF${'a'.repeat(99)}\uD83D`;
  const kept = {
    text,
    [text]: [text, { text }],
    ...(JSON.parse('{ "__proto__": { "x": 1 } }') as object),
    deep: deep(60),
    gone: undefined,
  };
  const own = keeper((state) => {
    state['kept'] = {
      ...kept,
      times: ((state['kept'] as typeof kept & { times: number })?.times ?? 0) + 1,
    };
  });
  const parts: Uint8Array[] = [];
  const about = { engine: 'test', file: 'x.yaml', text: own.text, mutants: [] };
  runScenario(own.prepare('1'), { record: { about, sink: (part) => void parts.push(part) } });
  const { trace, problem } = readTrace(joinParts(parts));
  if (trace === null) throw new Error(problem ?? '');
  expect(problem).toBeNull();
  const [, second] = stateAt(trace, trace.events.length - 1);
  const back = (second as { state: { kept: typeof kept } }).state.kept;
  const { gone: _, ...wanted } = kept;
  expect(Object.entries(back)).toEqual([...Object.entries(wanted), ['times', expect.any(Number)]]);
  expect(replayPrepared(trace, own.prepare('1')).divergence).toBeNull();
});

test('the contents of a frozen value cannot be changed without the disk noticing', () => {
  const own = keeper((state) => {
    state['kept'] ??= Object.freeze({ entries: [] as number[] });
    (state['kept'] as { entries: number[] }).entries.push(1);
    (state['kept'] as { entries: number[] }).entries.length = 1;
  });
  const { violation } = runScenario(own.prepare('1'));
  expect(violation?.message).toMatch(/n[23] threw on want: Cannot add property 1/);
});
