/** The rules of view changes: Castro and Liskov, §4.4 and §4.5.2. */
import type { MessageLog } from './message-log.ts';
import type { NewView, PreparedCertificate, ViewChange } from './messages.ts';
import type { PbftOptions } from './options.ts';

/** More doublings would make the timeout longer than any run. */
const MOST_DOUBLINGS = 12;

export const viewChangeRules = {
  /**
   * §4.4: the set P of a VIEW-CHANGE message, which has a certificate for each request that was
   * prepared after the stable checkpoint.
   */
  preparedSince: (slots: MessageLog, stable: number): readonly PreparedCertificate[] =>
    slots.list
      .filter(({ sequence }) => sequence > stable)
      .flatMap(({ certificate }) => (certificate === null ? [] : [certificate])),

  /** §4.5.2: each view change in a row waits twice as long as the one before. */
  timeoutMs: ({ viewChangeMs }: PbftOptions, failures: number): number =>
    viewChangeMs * (1 << Math.min(MOST_DOUBLINGS, Math.max(0, failures - 1))),

  /**
   * §4.5.2: if f + 1 replicas are in later views, one of them is correct, so join the lowest of
   * those views. Returns null to stay in the current view.
   */
  viewToJoin: (view: number, faults: number, viewChanges: readonly ViewChange[]): number | null => {
    const later = viewChanges.filter((message) => message.view > view);
    if (later.length <= faults) return null;
    return later.reduce((least, message) => Math.min(least, message.view), Infinity);
  },

  /** §4.4: min-s, the latest stable checkpoint in V. */
  lowSequence: (viewChanges: readonly ViewChange[]): number =>
    viewChanges.reduce((most, { stable }) => Math.max(most, stable), 0),

  /** §4.4: if a sequence number has several certificates, the one from the highest view wins. */
  chooses: (certificates: readonly PreparedCertificate[]): PreparedCertificate | undefined =>
    certificates.reduce<PreparedCertificate | undefined>(
      (best, one) =>
        best === undefined || one.prePrepare.view > best.prePrepare.view ? one : best,
      undefined,
    ),

  /** §4.4: a number for which nothing prepared gets a null request, so that no gap remains. */
  fillsGaps: true,

  /** §4.4: whether a VIEW-CHANGE is checked, certificate by certificate. */
  checksViewChange: (_message: ViewChange): boolean => true,

  /** §4.4: whether a backup recomputes O before it accepts a NEW-VIEW. */
  checksNewView: (_message: NewView): boolean => true,

  /**
   * Whether a replica behind min-s continues without fetching the missing state. §4.4 forbids it.
   */
  skipsMissingState: false,

  /** Whether a replica discards old state before it has verified the NEW-VIEW. §4.4 forbids it. */
  discardsBeforeChecking: false,

  /** §4.4: the new primary does not reassign requests that are in O. */
  knowsOrders: true,

  /**
   * §4.3, §4.4: a replica keeps every batch that it has accepted until a stable checkpoint covers
   * it. Its prepare may be in another replica's certificate, which carries only the digest.
   */
  keepsBatches: true,

  /** §4.4: the timer belongs to the oldest waiting request. Serving others does not restart it. */
  watchesOldest: true,

  /**
   * The primary runs the timer too, once a replica has left its view. With f replicas down, the two
   * may be the only ones that wait, and it takes f + 1 to end a view.
   */
  primaryHasTimer: true,

  /**
   * With read-only requests, a replica follows one that has left the view if a client keeps
   * repeating an executed request. That client needs a quorum of replies, and a replica that has
   * left executes nothing (Berger et al., arXiv 2107.11144, §4).
   */
  joinsForClient: true,

  /**
   * A replica forwards the prepares of a number that the NEW-VIEW has ordered again. Replicas that
   * executed it in an earlier view ask for nothing, but their commits are needed.
   */
  forwardsPrepares: true,

  /**
   * An idle replica asks for the NEW-VIEW if one in a later view is missing something. That may be
   * the primary, which needs its commit and has no timer.
   */
  asksForMissedView: true,
};
