/** What a link fault does at the ends of its random ranges, and which links it touches. */
import { expect, test } from 'vitest';
import type { Packet } from '../../sim/engine/index.ts';
import { LinkRule } from '../../sim/faults/effects/links.ts';
import type { Fault, MessageFault } from '../../sim/faults/index.ts';
import { echoWorld, inject, runUntil } from '../helpers/worlds/echo.ts';

const LATENCY_US = 10_000;
const LAST = -1;

/** The delays of the copies that arrive. `draws` are the random values; `LAST` is the highest. */
function delaysOf(fault: MessageFault, draws: readonly number[]): number[] {
  const rule = new LinkRule(echoWorld().world, fault);
  const left = [...draws];
  const draw = (bound: number) => (bound + (left.shift() ?? NaN)) % bound;
  const packet = { from: 0, to: 1, draw, latency: () => 77 } as unknown as Packet;
  if (rule.judge(packet).kind === 'drop') return [];
  const delays = [LATENCY_US];
  rule.shape(packet, delays);
  return delays;
}

test.each<[MessageFault, number[], number[]]>([
  [{ kind: 'loss', ppm: 300 }, [299], []],
  [{ kind: 'loss', ppm: 300 }, [300], [LATENCY_US]],
  [{ kind: 'loss', ppm: 0 }, [0], [LATENCY_US]],
  [{ kind: 'loss', ppm: 1_000_000 }, [LAST], []],
  [{ kind: 'duplicate', ppm: 300 }, [299], [LATENCY_US, 77]],
  [{ kind: 'duplicate', ppm: 300 }, [300], [LATENCY_US]],
  [{ kind: 'reorder', ppm: 300, byUs: 50 }, [299, 0], [LATENCY_US + 1]],
  [{ kind: 'reorder', ppm: 300, byUs: 50 }, [0, LAST], [LATENCY_US + 50]],
  [{ kind: 'reorder', ppm: 300, byUs: 50 }, [300, 0], [LATENCY_US]],
  [{ kind: 'replay-old', ppm: 300 }, [299, 0], [LATENCY_US, 4 * LATENCY_US]],
  [{ kind: 'replay-old', ppm: 300 }, [0, LAST], [LATENCY_US, 200 * LATENCY_US]],
  [{ kind: 'replay-old', ppm: 300 }, [300, 0], [LATENCY_US]],
  [{ kind: 'delay', medianUs: 5, shape: 'fixed' }, [], [LATENCY_US + 5]],
  [{ kind: 'delay', medianUs: 5, shape: 'fixed', between: ['n3'] }, [], [LATENCY_US]],
])('%j with the draws %j delivers after %j µs', (fault, draws, delays) => {
  expect(delaysOf(fault, draws)).toEqual(delays);
});

test.each<[string[] | undefined, string]>([
  [undefined, 'n1>n2 n1>n3 n2>n1 n2>n3 n3>n1 n3>n2'],
  [['n3'], 'n1>n3 n2>n3 n3>n1 n3>n2'],
  [['c1'], 'n1>c1 n2>c1 n3>c1 c1>n1 c1>n2 c1>n3'],
  [[], ''],
])('a fault between %j touches the links %j', (between, links) => {
  const { world } = echoWorld({ nodes: 3, clients: 1 });
  const rule = new LinkRule(world, { kind: 'loss', ppm: 1, ...(between && { between }) });
  const actors = [...world.actorIndex];
  const touched = actors.flatMap(([from, i]) =>
    actors.filter(([, j]) => i !== j && rule.touches(i, j)).map(([to]) => `${from}>${to}`),
  );
  expect(touched.join(' ')).toBe(links);
});

/** Neighbours differ in one parameter. */
const rules: readonly Fault[] = [
  { kind: 'loss', ppm: 1 },
  { kind: 'loss', ppm: 2 },
  { kind: 'loss', ppm: 2, between: ['n1'] },
  { kind: 'duplicate', ppm: 2 },
  { kind: 'reorder', ppm: 2, byUs: 1 },
  { kind: 'reorder', ppm: 2, byUs: 2 },
  { kind: 'reorder', ppm: 1, byUs: 2 },
  { kind: 'delay', medianUs: 1, shape: 'fixed' },
  { kind: 'delay', medianUs: 1, shape: 'uniform' },
  { kind: 'delay', medianUs: 2, shape: 'uniform' },
  { kind: 'stall', nodes: ['n1'] },
  { kind: 'stall', nodes: ['n1', 'n2'] },
  { kind: 'dns', nodes: ['n1'] },
  { kind: 'dns', nodes: ['n1'], to: 'n2' },
  { kind: 'dns', nodes: ['n1'], to: 'n3' },
  { kind: 'dns', nodes: ['n2'], to: 'n3' },
  ...[
    {},
    { early: true },
    { locks: true },
    { skip: 1 },
    { count: 1 },
    { http: 429 },
    { redis: 'OOM' },
  ].map((plan) => ({ kind: 'error-reply', nodes: ['n1'], ...plan }) as Fault),
];

test('rules that differ in one parameter are active together, and each ends alone', () => {
  const run = echoWorld({ everyMs: 0 });
  const { world } = run;
  runUntil(world, 7);
  const names = () => world.network.inForce.map(({ name }) => name);
  const all: string[] = [];
  for (const [i, fault] of rules.entries()) {
    inject(run, { ...fault, forUs: 1000 * (i + 1) } as Fault);
    all.push(...names().filter((name) => !all.includes(name)));
  }
  expect(new Set(all).size).toBe(rules.length);
  for (const ended of rules.keys()) {
    runUntil(world, 8 + ended);
    expect(new Set(names())).toEqual(new Set(all.slice(ended + 1)));
  }
});

test.each<[number, object | null]>([
  [0, { skip: 2, count: 3 }],
  [1, { skip: 1, count: 3 }],
  [2, { skip: 0, count: 3 }],
  [4, { skip: 0, count: 1 }],
  [5, null],
])('after %i requests, the rest of 2 passes and 3 errors is %j', (requests, rest) => {
  const run = echoWorld({ everyMs: 0 });
  inject(run, { kind: 'error-reply', nodes: ['n2'], skip: 2, count: 3, locks: true });
  run.world.network.inForce[0]?.errors?.advance('n2', requests, []);
  const { errors } = run.world.fork().network.inForce[0] ?? {};
  expect(errors?.planAt('n2')).toEqual(rest && { http: 503, redis: 'BUSY', locks: true, ...rest });
  expect(errors?.planAt('n1')).toBeNull();
});
