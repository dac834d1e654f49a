/** The rationale of a recommendation. */

/**
 * The part of the advice that a reason explains. `alternative` is an option that was not chosen.
 */
export type Decides =
  | 'situation'
  | 'protocol'
  | 'quorum_size'
  | 'timeout_ms'
  | 'heartbeat_ms'
  | 'alternative';

/** One entry of the rationale. */
export interface Rationale {
  /** The rule's id. */
  readonly rule: string;
  readonly decides: Decides;
  /** The explanation, in prose. */
  readonly because: string;
  /** A paper and section, or a manual. */
  readonly source: string;
}
