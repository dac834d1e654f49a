/** The cost of key placement with 1000 nodes and a million lookups, plus balance and movement. */
import { ConsistentHashRing } from '../../protocols/partitioning/ring.ts';

const NODES = 1000;
const VIRTUAL_NODES = 200;
const LOOKUPS = 1_000_000;

interface Row {
  readonly buildCpuMs: number;
  readonly lookups: number;
  readonly lookupCpuNs: number;
  /** The most loaded node's keys, as a multiple of the mean. */
  readonly mostLoaded: number;
  /** The share of keys that move when one more node joins; 1/1001 is the least. */
  readonly moved: number;
  /** Of those, the share that moves between two old nodes. */
  readonly movedBetweenOldNodes: number;
}

/** `npm run bench -- ring [--json]`. */
export function ringBench(): object {
  return {
    nodes: NODES,
    virtualNodes: VIRTUAL_NODES,
    leastMovement: 1 / (NODES + 1),
    ring: measure(new ConsistentHashRing({ virtualNodes: VIRTUAL_NODES })),
  };
}

function measure(ring: ConsistentHashRing): Row {
  const keys = Array.from({ length: LOOKUPS }, (_, i) => `user:${i}`);
  const build = cpuMs(() => {
    for (let i = 0; i < NODES; i++) ring.addNode(`node-${i}`);
    ring.getNode('the first lookup makes the index');
  });
  const before = keys.map((key) => ring.getNode(key));
  let found = 0;
  const looking = cpuMs(() => {
    for (const key of keys) if (ring.getNode(key) !== null) found++;
  });
  const loads = new Map<string | null, number>();
  for (const owner of before) loads.set(owner, (loads.get(owner) ?? 0) + 1);
  ring.addNode('one more');
  const after = keys.map((key) => ring.getNode(key));
  const moved = after.filter((owner, i) => owner !== before[i]);
  return {
    buildCpuMs: build,
    lookups: found,
    lookupCpuNs: (looking * 1e6) / LOOKUPS,
    mostLoaded: (Math.max(...loads.values()) * NODES) / LOOKUPS,
    moved: moved.length / LOOKUPS,
    movedBetweenOldNodes:
      moved.filter((owner) => owner !== 'one more').length / Math.max(1, moved.length),
  };
}

function cpuMs(work: () => void): number {
  const start = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1000;
}
