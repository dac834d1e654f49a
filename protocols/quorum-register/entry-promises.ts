/** What the replicated register promises with given options. */
import type { ClusterFacts, StatedPromises } from '../../sim/scenario/index.ts';
import { settleMsOf } from '../common/index.ts';
import type { RegisterOptions } from './options.ts';

export function registerPromises(options: RegisterOptions, facts: ClusterFacts): StatedPromises {
  return {
    ...(!isLinearizable(options, facts.nodes) && { consistency: 'nothing' }),
    // It compares one node with another.
    idle: facts.nodes === 1 ? ['quorum-register/one-value-a-timestamp'] : [],
    kept: [
      'quorum-register/progress',
      ...(convergesInTime(options, facts) ? ['quorum-register/liveness'] : []),
    ],
    progress: !givesUpEarly(options, facts),
  };
}

function isLinearizable(options: RegisterOptions, nodes: number): boolean {
  const majority = Math.floor(nodes / 2) + 1;
  const readQuorum = options.readQuorum ?? majority;
  const writeQuorum = options.writeQuorum ?? majority;
  // A query of all nodes finds whatever an earlier read has found, even without a write-back.
  const keepsReads = options.writeBack || readQuorum === nodes;
  // A single clock cannot disagree with another.
  const ordersWrites = options.timestamps === 'logical' || nodes === 1;
  return readQuorum + writeQuorum > nodes && keepsReads && ordersWrites;
}

function convergesInTime(options: RegisterOptions, { latencyMs, syncMs }: ClusterFacts): boolean {
  const { antiEntropyMs, settleMs } = options;
  return antiEntropyMs !== null && settleMs >= settleMsOf(antiEntropyMs, latencyMs + syncMs);
}

/** Each phase takes a round trip and two syncs, and twice that if its messages are slow. */
export function givesUpEarly({ resendMs, resends }: RegisterOptions, facts: ClusterFacts): boolean {
  const hopMs = facts.syncMs + (facts.nodes === 1 ? 0 : facts.latencyMs);
  return (resends + 1) * resendMs < 4 * hopMs;
}
