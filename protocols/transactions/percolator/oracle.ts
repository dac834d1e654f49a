/** The timestamp oracle: PD §2.3. One node issues all timestamps, so nothing starts without it. */
import type { NodeId } from '../../../sim/engine/index.ts';
import type { GetTimestamp, PercolatorEffects } from './messages.ts';
import type { PercolatorRules } from './rules.ts';
import type { PercolatorState } from './state.ts';

/** How many timestamps are reserved per disk write. A crash skips the rest but repeats none. */
const BATCH = 100;

export function onGetTimestamp(
  rules: PercolatorRules,
  state: PercolatorState,
  from: NodeId,
  { id, phase }: GetTimestamp,
  effects: PercolatorEffects,
): void {
  state.given++;
  if (rules.oracleRemembers && state.given > state.reserved) {
    state.reserved = state.given + BATCH;
    effects.persist();
  }
  effects.send(from, { type: 'GivenTimestamp', id, phase, timestamp: state.given });
}
