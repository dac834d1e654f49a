/**
 * Limits on the messages that the sender of a log sends for replies which show no progress. The
 * reply to a heartbeat needs one if entries were lost, and so does a refusal. But a duplicate looks
 * the same, and so does the reply to such a message. Without limits, they would multiply.
 */

/** What a sender has spent on one receiver. Each field is absent until it is needed. */
export interface Pacing {
  /** The probes that heartbeats have yet to earn. */
  probes?: number;
  /** The same for messages with entries, which acknowledged entries earn. */
  appends?: number;
  /** The lowest index to which a refusal has led back since the receiver last gained an entry. */
  backedTo?: number;
}

/** How many probes may be sent before heartbeats have earned them. */
const PROBES_IN_ADVANCE = 8;
/** The same for further entries, which acknowledged entries earn. */
const APPENDS_IN_ADVANCE = 64;

/** Whether a reply without progress may cause a probe, which is then counted. */
export function mayProbe(pacing: Pacing): boolean {
  const { probes = 0 } = pacing;
  if (probes >= PROBES_IN_ADVANCE) return false;
  pacing.probes = probes + 1;
  return true;
}

/** The same for unsent entries. An overtaken acknowledgement keeps their pipeline going. */
export function mayAppend(pacing: Pacing): boolean {
  const { appends = 0 } = pacing;
  if (appends >= APPENDS_IN_ADVANCE) return mayProbe(pacing);
  pacing.appends = appends + 1;
  return true;
}

/** Whether a refusal may cause a resend from `index`. It counts, unless it goes further back. */
export function mayGoBack(pacing: Pacing, index: number): boolean {
  if (index >= (pacing.backedTo ?? Infinity)) return mayAppend(pacing);
  pacing.backedTo = index;
  return true;
}

/** Each entry that is acknowledged for the first time allows one more message with entries. */
export function earnAppends(pacing: Pacing, gained: number): void {
  if (gained <= 0) return;
  const { appends = 0, backedTo } = pacing;
  if (appends > 0) pacing.appends = Math.max(0, appends - gained);
  if (backedTo !== undefined) delete pacing.backedTo;
}

/**
 * Each heartbeat allows one more probe. Once the appends are spent, it also allows the resend that
 * a refusal of this probe asks for. The two would otherwise compete, and no repair could finish.
 */
export function earnProbe(pacing: Pacing): void {
  const { probes = 0, appends = 0 } = pacing;
  if (probes > 0) pacing.probes = probes - 1;
  if (appends >= APPENDS_IN_ADVANCE) delete pacing.backedTo;
}
