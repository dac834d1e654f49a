/** Computes the recommended configuration, with one rule per value. */
import { apply } from './value-rule.ts';
import type { Rationale } from './reason.ts';
import type { Participants } from './groups.ts';
import type { ProtocolName } from './protocols.ts';
import { quorumRule } from './quorums.ts';
import { timingOf } from './timeouts.ts';

/** The `configuration` field of `advise --json`. */
export interface Configuration {
  readonly quorum_size: number;
  readonly timeout_ms: number;
  readonly heartbeat_ms: number;
}

export function configure(
  protocol: ProtocolName,
  participants: Participants,
): { readonly configuration: Configuration; readonly reasons: readonly Rationale[] } {
  const timing = timingOf(protocol);
  const quorum = apply(quorumRule(protocol), 'quorum_size', participants);
  const timeout = apply(timing.timeout, 'timeout_ms', participants);
  const heartbeat = apply(timing.heartbeat, 'heartbeat_ms', participants);
  return {
    configuration: {
      quorum_size: quorum.value,
      timeout_ms: timeout.value,
      heartbeat_ms: heartbeat.value,
    },
    reasons: [quorum.reason, timeout.reason, heartbeat.reason],
  };
}
