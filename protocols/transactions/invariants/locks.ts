/** Mutual exclusion: two conflicting transactions never hold a lock at the same time. */
import type { Finding, Invariant, WorldView } from '../../../sim/engine/index.ts';
import { nodeIdOf, Stateless } from '../../../invariants/index.ts';
import { stateOf } from './nodes.ts';

export const locksExclude: Invariant = {
  id: 'transactions/locks-exclude',
  title: 'a transaction that writes a key, or has voted to, holds it exclusively until it ends',
  source: 'Bernstein, Hadzilacos and Goodman 1987, §3.3, strict two-phase locking',
  create: () => new Stateless({ hasSubject: hasWriter, check }),
};

function hasWriter(world: WorldView, node: number): boolean {
  const { locks = [], prepared = [] } = stateOf(world, node) ?? {};
  return (
    prepared.some(({ writes }) => writes.length > 0) ||
    locks.some(({ holders }) => holders.some(({ mode }) => mode === 'exclusive'))
  );
}

/** O(locks held here + votes) after every event of a shard. */
function check(world: WorldView, node: number): Finding | null {
  const state = stateOf(world, node);
  if (state === null) return null;
  const name = nodeIdOf(world, node);
  for (const { key, holders } of state.locks) {
    if (holders.length < 2) continue;
    const writer = holders.find(({ mode }) => mode === 'exclusive');
    const other = holders.find(({ transaction }) => transaction !== writer?.transaction);
    if (writer !== undefined && other !== undefined) {
      return finding(
        world,
        name,
        `${writer.transaction} writes ${key}, but ${other.transaction} also holds its lock`,
      );
    }
  }
  for (const { id, writes } of state.prepared) {
    for (const [key] of writes) {
      const lock = state.locks.find((one) => one.key === key);
      const holds = lock?.holders.some(({ transaction }) => transaction === id) ?? false;
      if (!holds)
        return finding(world, name, `${id} has voted to write ${key} but does not hold its lock`);
    }
  }
  return null;
}

function finding(world: WorldView, node: string, what: string): Finding {
  const message = `at ${node} ${what}`;
  return { message, facts: [{ text: message, node, event: world.eventIndex }], witness: 'locks' };
}
