/** The elections of one group of nodes: their results, and the times without a leader. */
import type { Period } from './service.ts';

export const electionResults = ['success', 'timeout', 'split_vote'] as const;
export type ElectionResult = (typeof electionResults)[number];

/** A leader is `alone` if it runs and claims to lead, but reaches no quorum. */
export type Standing = 'leading' | 'alone' | 'gone';

export class Elections {
  /** The leader of the highest epoch, or -1. A lost one stays until its successor. */
  leader = -1;
  ledEpoch = -Infinity;
  /** The finished periods without a leader. */
  readonly failovers: Period[] = [];
  private lostAtUs: number | null = null;
  private decidesAlone = false;
  /** A leader that was gone in this failover may only be catching up. */
  private wasGone = false;
  private lastEpoch = -Infinity;
  private readonly candidates = new Map<number, Set<number>>();
  /** By node, the epoch for which it last stood. */
  private readonly stoodFor: number[] = [];
  private readonly won = new Set<number>();

  /** When the unfinished failover began, or null. */
  get leaderlessSinceUs(): number | null {
    return this.decidesAlone ? null : this.lostAtUs;
  }

  /** Whether the node has stood for a later epoch than the leader's. */
  isRival(node: number): boolean {
    return (this.stoodFor[node] ?? -Infinity) > this.ledEpoch;
  }

  onCandidate(node: number, epoch: number): void {
    this.candidates.set(epoch, (this.candidates.get(epoch) ?? new Set<number>()).add(node));
    this.lastEpoch = Math.max(this.lastEpoch, epoch);
    this.stoodFor[node] = epoch;
  }

  onElected(node: number, epoch: number, nowUs: number): void {
    this.won.add(epoch);
    this.lastEpoch = Math.max(this.lastEpoch, epoch);
    if (epoch < this.ledEpoch) return;
    this.endFailover(this.lostAtUs, nowUs);
    this.leader = node;
    this.ledEpoch = epoch;
  }

  onStanding(standing: Standing, nowUs: number): void {
    if (standing === 'leading') return this.endFailover(this.leaderlessSinceUs, nowUs);
    if (standing === 'gone' && this.decidesAlone) this.endFailover(null, nowUs);
    this.wasGone ||= standing === 'gone';
    // A leader that lasted no time has not ended the last failover.
    const resumed = this.failovers.at(-1)?.toUs === nowUs ? this.failovers.pop() : undefined;
    this.lostAtUs ??= resumed?.fromUs ?? nowUs;
  }

  /**
   * The leader has decided something, long after the last fault. If it is alone, it needs fewer
   * nodes than an election does, as in Flexible Paxos. It then counts as lost only if replaced.
   */
  onDecision(): void {
    if (this.lostAtUs !== null && !this.wasGone) this.decidesAlone = true;
  }

  private endFailover(fromUs: number | null, toUs: number): void {
    if (fromUs !== null && fromUs < toUs) this.failovers.push({ fromUs, toUs });
    this.lostAtUs = null;
    this.decidesAlone = false;
    this.wasGone = false;
  }

  /**
   * An epoch that no node has won was a split vote if it had several candidates, and otherwise a
   * timeout. The highest epoch may still be won, so it counts only as a success.
   */
  count(result: ElectionResult): number {
    if (result === 'success') return this.won.size;
    const failed = [...this.candidates].filter(
      ([epoch]) => epoch < this.lastEpoch && !this.won.has(epoch),
    );
    const split = failed.filter(([, nodes]) => nodes.size > 1).length;
    return result === 'split_vote' ? split : failed.length - split;
  }
}
