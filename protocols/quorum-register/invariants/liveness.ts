/** With anti-entropy, every write reaches all replicas even without reads (Dynamo 2007, §4.7). */
import type { Finding, Invariant, WorldView } from '../../../sim/engine/index.ts';
import type { Version } from '../messages.ts';
import type { RegisterOptions } from '../options.ts';
import type { RegisterState } from '../state.ts';
import { nodeIdOf, Settled } from '../../../invariants/index.ts';
import { compareTimestamps, describeVersion, stateOf } from './replicas.ts';

export const liveness: Invariant = {
  id: 'quorum-register/liveness',
  holdsOnceJudged: true,
  needsOnlyQuorum: true,
  title:
    'every replica has the newest version of every key settle_ms after the last fault and write',
  source: 'Demers et al., PODC 1987, §1.3; Dynamo, SOSP 2007, §4.7',
  create: () =>
    new Settled({
      activity: (state) => (state as RegisterState).writes.version,
      settleMs: (options) => (options as RegisterOptions).settleMs,
      judge: findStaleReplica,
    }),
};

/** Older than every write. */
const nothing: Version = { counter: 0, node: '', value: null };

/** O(keys × nodes). */
function findStaleReplica(world: WorldView): Finding | null {
  const newest = new Map<string, { readonly holder: number; readonly version: Version }>();
  world.nodes.forEach((_, holder) => {
    for (const [key, version] of stateOf(world, holder)?.registers.entries() ?? []) {
      const best = newest.get(key)?.version ?? nothing;
      if (compareTimestamps(version, best) > 0) newest.set(key, { holder, version });
    }
  });
  for (const [key, { holder, version }] of newest) {
    for (let node = 0; node < world.nodes.length; node++) {
      const own = stateOf(world, node)?.registers.get(key) ?? nothing;
      if (compareTimestamps(own, version) === 0) continue;
      const [name, other] = [nodeIdOf(world, node), nodeIdOf(world, holder)];
      const held = own === nothing ? `nothing under ${key}` : `${key}=${describeVersion(own)}`;
      return {
        message: `${name} still has ${held}, long after the last write`,
        facts: [
          { text: `${other} has ${key}=${describeVersion(version)}`, node: other },
          { text: `${name} has ${held}`, node: name },
        ],
      };
    }
  }
  return null;
}
