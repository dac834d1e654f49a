/** A restart finishes what the crash has interrupted, after whichever write it came. Seed 1. */
import { describe, expect } from 'vitest';
import type { World } from '../../sim/engine/index.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

/** Each episode begins at this time, in a cluster that n1 leads. */
const BEGIN_MS = 500;
/** A last request follows, in which every running node must take part. */
const LAST_REQUEST_MS = 2500;

const request = (atMs: number, node: string, command: object) => ({
  at: `${atMs}ms`,
  request: { node, ...command },
});
const put = (atMs: number, node: string) =>
  request(atMs, node, { type: 'put', key: 'x', value: atMs });
const n1Crashes = { at: `${BEGIN_MS}ms`, crash: 'n1' };
const n3MissesWrites = [
  { at: '400ms', crash: 'n3', for: '100ms' },
  ...[410, 420, 430].map((atMs) => put(atMs, 'n1')),
];
const n3Joins = request(BEGIN_MS, 'n1', { type: 'change-membership', add: 'n3' });

interface Episode {
  readonly protocol: string;
  readonly options?: object;
  readonly faults: readonly object[];
}

const episodes: Readonly<Record<string, Episode>> = {
  'an election of Raft': { protocol: 'raft', faults: [n1Crashes] },
  'a snapshot of Raft': {
    protocol: 'raft',
    options: { snapshot_threshold: 2 },
    faults: n3MissesWrites,
  },
  'a change of the members of Raft': {
    protocol: 'raft',
    options: { members: ['n1', 'n2'] },
    faults: [n3Joins],
  },
  'an election of Multi-Paxos': { protocol: 'multi-paxos', faults: [n1Crashes] },
  'a snapshot of Multi-Paxos': {
    protocol: 'multi-paxos',
    options: { snapshot_threshold: 2 },
    faults: n3MissesWrites,
  },
  'a change of the acceptors of Multi-Paxos': {
    protocol: 'multi-paxos',
    options: { acceptors: ['n1', 'n2'], window: 2 },
    faults: [n3Joins],
  },
  'a view change of PBFT': {
    protocol: 'pbft',
    faults: [n1Crashes, ...['n2', 'n3', 'n4'].map((node, i) => put(BEGIN_MS + 1 + i, node))],
  },
  'a state transfer of PBFT': {
    protocol: 'pbft',
    options: { checkpoint_interval: 1 },
    faults: n3MissesWrites,
  },
};

interface Outcome {
  readonly world: World;
  /** The completed writes of the episode. */
  readonly writes: readonly { readonly node: string; readonly atUs: number }[];
  /** The node that has led each epoch. */
  readonly leaders: ReadonlyMap<number, string>;
}

function outcomeOf(
  { protocol, options, faults }: Episode,
  more: object = {},
  crash: object[] = [],
): Outcome {
  const scenario = {
    protocol,
    options,
    cluster_config: { nodes: protocol === 'pbft' ? 4 : 3 },
    network_assumptions: { shape: 'fixed' },
    disk: { sync_ms: 4 },
    workload: { clients: 0 },
    schedule: protocol === 'pbft' ? [] : ['expire n1 election'],
    faults: [put(300, 'n1'), ...faults, ...crash, put(LAST_REQUEST_MS, '{leader}')],
    duration: `${LAST_REQUEST_MS + 200}ms`,
    ...more,
  };
  const disks = new Map<string, unknown>();
  const writes: { node: string; atUs: number }[] = [];
  const leaders = new Map<number, string>();
  const world = runText(JSON.stringify(scenario), '1', ({ nodes, now, protocol: played }) => {
    const isInEpisode = now > 1000 * BEGIN_MS && now < 1000 * LAST_REQUEST_MS;
    for (const { id, durable, state } of nodes) {
      if (isInEpisode && disks.get(id) !== durable) writes.push({ node: id, atUs: now });
      disks.set(id, durable);
      const seen = state === null ? null : played.observe(state);
      if (seen?.leads === true) leaders.set(seen.epoch, id);
    }
  });
  return { world, writes, leaders };
}

/** What goes wrong if a node restarts just after one of its writes. */
function problemsOf(episode: Episode, more?: object): string[] {
  const usual = outcomeOf(episode, more);
  const leader = [...usual.leaders.values()].at(-1);
  expect(usual.writes.length).toBeGreaterThan(0);
  return usual.writes.flatMap(({ node, atUs }) => {
    const crash = { at: `${(atUs + 1) / 1000}ms`, crash: node, for: '0.001ms' };
    const { world, leaders } = outcomeOf(episode, more, [crash]);
    const seen = world.nodes.flatMap(({ state }) => (state ? [world.protocol.observe(state)] : []));
    const elections = leaders.size - usual.leaders.size;
    const problems = [
      world.violation?.message,
      elections > (node === leader ? 1 : 0) && `${elections} further elections`,
      new Set(seen.map(({ decided }) => decided)).size > 1 && 'a node stays behind',
      !seen.some(({ leads }) => leads) && 'no node leads',
    ];
    return problems.flatMap((problem) => (problem ? [`${node} at ${crash.at}: ${problem}`] : []));
  });
}

describe('a node restarts after each write of', () => {
  slow.each(Object.entries(episodes))('%s', (_, episode) => {
    expect(problemsOf(episode)).toEqual([]);
  });
});

slow('a backup that never prepares after its restart costs a view', () => {
  const wrong = { mutants: ['pbft-restart-never-prepares'], skip: ['pbft/restart-prepares'] };
  expect(problemsOf(episodes['a view change of PBFT'] as Episode, wrong)).not.toEqual([]);
});
