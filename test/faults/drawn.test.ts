/** Drawn timelines stay within their time and their fault model, and reach all of its forms. */
import { expect, test } from 'vitest';
import {
  drawDrafts,
  drawTimeline,
  entriesAt,
  faultNames,
  permits,
} from '../../sim/faults/index.ts';
import { withOneSidedBreaks, withStalls } from '../../sim/faults/index.ts';
import type { Fault, FaultModel, FaultName, TimedFault } from '../../sim/faults/index.ts';
import { property, range } from '../models/property.ts';

const namesOf = (count: number): string[] => range(1, count).map((number) => `db-${number}`);

property(
  'drafts begin and end within their time, in whole milliseconds',
  { runs: 300 },
  (trial) => {
    const withinMs = trial.pick([1, 2, 7, 301, 5000]);
    const count = trial.below(6);
    const drafts = drawDrafts(['crash', 'pause', 'loss'], count, withinMs, trial.below);
    expect(drafts).toHaveLength(count);
    for (const { atUs, forUs } of drafts) {
      expect([atUs % 1000, forUs % 1000]).toEqual([0, 0]);
      expect(forUs).toBeGreaterThan(0);
      expect(atUs + forUs).toBeLessThanOrEqual(1000 * withinMs);
    }
  },
);

const reaches = ['a lost disk', 'several replicas at once'];

property(
  'a timeline is in order, keeps to its model and loses one disk at most',
  { runs: 400, reaches },
  (trial) => {
    const servers = namesOf(trial.between(2, 6));
    const targets = trial.oneIn(2) ? servers : servers.slice(1);
    // A torn write is a crash, which `permits` judges by that name.
    const kinds = faultNames.filter((name) => name === 'crash' || trial.oneIn(4));
    const model = Object.fromEntries(kinds.map((kind) => [kind, targets]));
    const topology = trial.oneIn(2) ? { clients: ['app'], groups: [servers] } : undefined;
    const entries = drawTimeline(model, [...servers, 'app'], 2_000_000, trial.below, topology);
    const times = entries.map(({ atUs }) => atUs);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(Math.min(...times)).toBeGreaterThanOrEqual(0);
    expect(entries.filter(({ fault }) => !permits(model, fault))).toEqual([]);
    expect(entries.filter(({ atUs, forUs = 0 }) => atUs + forUs > 2_000_000)).toEqual([]);
    const losses = entries.filter(({ fault }) => /destroy|wipe|corrupt/.test(fault.kind));
    expect(losses.length).toBeLessThanOrEqual(1);
    trial.reach('a lost disk', losses.length > 0);
    trial.reach('several replicas at once', new Set(times).size < times.length);
  },
);

/** What each of 300 drafts at the first server becomes in a cluster with one client. */
function formsOf(kind: FaultName, size: number, forUs: number): TimedFault[][] {
  const servers = namesOf(size);
  const topology = { clients: ['app'], groups: [servers] };
  return range(1, 300).map((variant) => {
    const draft = { kind, who: size * variant, atUs: 5000, forUs };
    return entriesAt(draft, ['db-1'], servers, [...servers, 'app'], topology);
  });
}

/** How many servers each server reaches, itself included, in ascending order. */
function reachOf(entries: readonly TimedFault[], servers: readonly string[]): string {
  const sides = entries.map(({ fault }) => (fault.kind === 'partition' ? fault.sides : []));
  const isCut = (a: string, b: string) =>
    sides.some(
      ([one = [], other = []]) =>
        (one.includes(a) && other.includes(b)) || (one.includes(b) && other.includes(a)),
    );
  const reached = servers.map((own) => servers.filter((other) => !isCut(own, other)).length);
  return reached.toSorted((a, b) => a - b).join('');
}

test.each([
  [2, { splits: ['11'] }],
  [3, { splits: ['122'], bridge: '223' }],
  [4, { splits: ['1333', '2222'], bridge: '2334', ring: '3333' }],
  [5, { splits: ['14444', '22333'], bridge: '33335', ring: '33333' }],
  [6, { splits: ['155555', '224444', '333333'], bridge: '334446', ring: '444444' }],
])('a partition of %i servers takes the forms %j', (size, forms) => {
  const servers = namesOf(size);
  const found = formsOf('partition', size, 50_000).map((entries) => reachOf(entries, servers));
  // The drawn partition may also cut off only the client.
  const whole = String(size).repeat(size);
  expect(new Set([whole, ...found])).toEqual(new Set([whole, ...Object.values(forms).flat()]));
});

test('a partition too short to depose a leader puts the client on a side', () => {
  const hasClient = (entries: object) => JSON.stringify(entries).includes('app');
  expect(formsOf('partition', 4, 49_999).every(hasClient)).toBe(true);
  expect(formsOf('partition', 4, 50_000).every(hasClient)).toBe(false);
});

test.each([
  ['crash', 2, 1],
  ['crash', 3, 3],
  ['kill', 4, 4],
  ['pause', 4, 4],
  ['upgrade', 4, 1],
] as const)('a %s among %i servers hits 1 to %i of them, each once', (kind, size, most) => {
  const hit = formsOf(kind, size, 1000).map((entries) =>
    entries.flatMap(({ fault }) => ('nodes' in fault ? fault.nodes : [])),
  );
  expect(hit.filter((nodes) => nodes[0] !== 'db-1' || new Set(nodes).size < nodes.length)).toEqual(
    [],
  );
  expect(new Set(hit.map(({ length }) => length))).toEqual(new Set(range(1, most)));
});

const failpoint = { kind: 'failpoint', before: 'write', file: '*', nth: 1 };
const onNodes = [
  'one-sided-break',
  'error-reply',
  'crash',
  'kill',
  'upgrade',
  'pause',
  'clock-drift',
];

test.each<[string, object, boolean]>([
  ...onNodes.flatMap((kind): [string, object, boolean][] => [
    [kind, { kind, nodes: ['a', 'b'] }, true],
    [kind, { kind, nodes: ['a', 'c'] }, false],
    ['loss', { kind, nodes: ['a'] }, false],
  ]),
  ['partition', { kind: 'partition', sides: [['a'], ['b', 'c']] }, true],
  [
    'partition',
    {
      kind: 'partition',
      sides: [
        ['a', 'd'],
        ['b', 'c'],
      ],
    },
    false,
  ],
  ['partition', { kind: 'isolate', nodes: ['b'] }, true],
  ['partition', { kind: 'isolate', nodes: ['b', 'c'] }, false],
  ['one-way', { kind: 'one-way', from: ['a'], to: ['c'] }, true],
  ['one-way', { kind: 'one-way', from: ['c'], to: ['a'] }, true],
  ['one-way', { kind: 'one-way', from: ['c'], to: ['a', 'd'] }, false],
  ['break', { kind: 'break', nodes: ['c', 'a'] }, true],
  ['break', { kind: 'break', nodes: ['c', 'd'] }, false],
  ['kill', { ...failpoint, effect: 'kill', nodes: ['a'] }, true],
  ['kill', { ...failpoint, effect: 'crash', nodes: ['a'] }, false],
  ['crash', { ...failpoint, effect: 'crash', nodes: ['a'] }, true],
  ['disk', { ...failpoint, effect: 'stall', nodes: ['a'] }, true],
  ['disk', { ...failpoint, effect: 'fail', nodes: ['a'] }, true],
  ['loss', { kind: 'restart', nodes: ['c'] }, true],
])('with %s at a and b, the model permits %j: %s', (name, fault, isPermitted) => {
  expect(permits({ [name]: ['a', 'b'] }, fault as Fault)).toBe(isPermitted);
});

test.each<[FaultModel, FaultModel]>([
  [{ break: ['a', 'b'], blackhole: ['b', 'c'] }, { 'one-sided-break': ['b'] }],
  [{ break: ['a'] }, {}],
  [{ blackhole: ['a'] }, {}],
  [{ delay: ['a'] }, { stall: ['a'] }],
  [{ delay: ['a'], stall: ['b'] }, {}],
])('the model %j implies %j', (model, implied) => {
  expect(withStalls(withOneSidedBreaks(model))).toStrictEqual({ ...model, ...implied });
});
