/** Why something is recommended: the rule, what it decides, and its source. */

/** What a reason decides; `alternative`: what was considered and not taken. */
export type Decides =
  'situation' | 'protocol' | 'quorum_size' | 'timeout_ms' | 'heartbeat_ms' | 'alternative';

/** One line of the rationale. */
export interface Reason {
  /** The name of the rule. */
  readonly rule: string;
  readonly decides: Decides;
  /** A sentence. */
  readonly because: string;
  /** Paper and section, or the manual. */
  readonly source: string;
}
