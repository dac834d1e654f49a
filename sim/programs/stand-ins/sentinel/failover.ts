/** Agrees with other Sentinels that the primary is down, gets elected, promotes a replica. */
import type { Reply } from '../redis/reply.ts';
import type { Group } from './group.ts';
import type { Instance } from './instance.ts';

const QUESTION_MS = 1000;
/** How long a ping reply, an INFO reply or another Sentinel's opinion stays valid. */
const FRESH_MS = 5000;
const LONGEST_ELECTION_MS = 10_000;
/** Random delays keep Sentinels from splitting the vote again and again. */
const DESYNC_MS = 500;

interface Attempt {
  readonly epoch: number;
  /** The primary to replace. If another Sentinel replaces it first, this attempt ends. */
  readonly primary: Instance;
  readonly isElected: boolean;
  readonly chosen?: Instance;
  readonly stepAt: number;
}

export class Failover {
  private attempt: Attempt | undefined;
  /** No attempt to replace this primary starts before that time. */
  private delay: { readonly primary: Instance; readonly until: number } | undefined;
  private readonly group: Group;

  constructor(group: Group) {
    this.group = group;
  }

  get isRunning(): boolean {
    return this.attempt?.primary === this.group.primary;
  }

  tick(): void {
    const { group } = this;
    if (!this.isRunning) this.attempt = undefined;
    this.countOpinions();
    const { attempt } = this;
    if (attempt === undefined) {
      if (group.isPrimaryDown && group.now >= this.earliestStart) this.start(false);
    } else if (!attempt.isElected) this.countVotes(attempt);
    else if (attempt.chosen === undefined) this.promote(attempt);
    else this.awaitPromotion(attempt, attempt.chosen);
    if (group.primary.isDown) this.askOthers();
  }

  /** `isForced` is set by SENTINEL FAILOVER, which needs no agreement. */
  start(isForced: boolean): void {
    const { group } = this;
    group.raiseEpoch(group.epoch + 1);
    group.announce('+try-failover', group.primary);
    const { epoch, primary, now } = group;
    this.attempt = { epoch, primary, isElected: isForced, stepAt: now };
    this.vote(group.id, epoch);
    for (const other of group.sentinels) other.sentAt.question = -Infinity;
    // Choosing the best replica needs their current offsets.
    for (const replica of group.replicas) replica.askInfo();
  }

  /** Gives this Sentinel's single vote in an epoch to the first Sentinel that requests it. */
  vote(id: string, epoch: number): void {
    const { group } = this;
    group.raiseEpoch(epoch);
    if (epoch < group.epoch || epoch <= (group.vote?.epoch ?? 0)) return;
    group.vote = { id, epoch };
    group.save();
    group.announce('+vote-for-leader', `${id} ${epoch}`);
    this.postpone(2 * group.settings.failover_timeout_ms);
  }

  /** The replica with the lowest priority, then the highest offset, then the lowest id. */
  bestReplica(): Instance | undefined {
    const { now, primary, replicas, settings } = this.group;
    const field = (one: Instance, name: string) => Number(one.info.get(name) ?? 0);
    const longestLinkDown =
      (primary.isDown ? now - primary.downAt : 0) + 10 * settings.down_after_ms;
    return replicas
      .filter((one) => !one.isDown && one.isConnected && now - one.repliedAt <= FRESH_MS)
      .filter((one) => now - one.infoAt <= FRESH_MS)
      .filter((one) => one.info.get('slave_priority') !== '0')
      .filter((one) => 1000 * field(one, 'master_link_down_since_seconds') <= longestLinkDown)
      .sort(
        (one, other) =>
          priorityOf(one) - priorityOf(other) ||
          field(other, 'slave_repl_offset') - field(one, 'slave_repl_offset') ||
          (one.id < other.id ? -1 : 1),
      )[0];
  }

  private get earliestStart(): number {
    return this.delay?.primary === this.group.primary ? this.delay.until : 0;
  }

  private postpone(ms: number): void {
    const { now, primary, sentinels } = this.group;
    const until = now + ms + (sentinels.length > 0 ? Math.random() * DESYNC_MS : 0);
    this.delay = { primary, until: Math.max(until, this.earliestStart) };
  }

  private countOpinions(): void {
    const { group } = this;
    const { primary, sentinels, now, quorum } = group;
    const agreeing = sentinels.filter(
      ({ opinion }) => opinion?.isDown === true && now - opinion.at <= FRESH_MS,
    );
    const count = 1 + agreeing.length;
    const isDown = primary.isDown && count >= quorum;
    if (isDown === group.isPrimaryDown) return;
    group.isPrimaryDown = isDown;
    if (!isDown) return group.announce('-odown', primary);
    group.announce('+odown', primary, ` #quorum ${count}/${quorum}`);
    this.postpone(0);
  }

  /**
   * Asks the other Sentinels whether the primary is down. During an attempt, also requests votes.
   */
  private askOthers(): void {
    const { group } = this;
    const { primary, now } = group;
    const about = ['SENTINEL', 'is-master-down-by-addr', primary.host, String(primary.port)];
    const epoch = this.attempt?.epoch ?? group.epoch;
    const question = [...about, String(epoch), this.isRunning ? group.id : '*'];
    for (const other of group.sentinels) {
      if (!other.isConnected || now - other.sentAt.question < QUESTION_MS) continue;
      other.sentAt.question = now;
      other.ask(question, (reply) => {
        if (!Array.isArray(reply) || group.primary !== primary) return;
        const [isDown, id, votedIn] = reply as Reply[];
        other.opinion = { at: group.now, isDown: isDown === 1 };
        if (typeof id === 'string' && id !== '*') other.vote = { id, epoch: Number(votedIn) };
      });
    }
  }

  private countVotes(attempt: Attempt): void {
    const { group } = this;
    const votes = [group, ...group.sentinels].filter(
      ({ vote }) => vote?.id === group.id && vote.epoch === attempt.epoch,
    );
    const timeoutMs = Math.min(LONGEST_ELECTION_MS, group.settings.failover_timeout_ms);
    if (votes.length >= Math.max(group.quorum, group.majority)) {
      group.announce('+elected-leader', group.primary);
      this.attempt = { ...attempt, isElected: true };
    } else if (group.now - attempt.stepAt > timeoutMs) this.abort('not-elected');
  }

  private promote(attempt: Attempt): void {
    const { group } = this;
    const chosen = this.bestReplica();
    if (chosen === undefined) return this.abort('no-good-slave');
    group.announce('+selected-slave', chosen);
    chosen.reconfigure(null);
    this.attempt = { ...attempt, chosen, stepAt: group.now };
  }

  private awaitPromotion({ epoch, stepAt }: Attempt, chosen: Instance): void {
    const { group } = this;
    if (chosen.role !== 'master' || chosen.infoAt < stepAt) {
      if (group.now - stepAt > group.settings.failover_timeout_ms) this.abort('slave-timeout');
      return;
    }
    group.announce('+promoted-slave', chosen);
    for (const replica of group.replicas) {
      if (replica === chosen || !replica.isConnected) continue;
      replica.reconfigure(chosen);
      group.announce('+slave-reconf-sent', replica);
    }
    group.announce('+failover-end', group.primary);
    this.attempt = undefined;
    group.switchTo(chosen, epoch);
  }

  private abort(reason: string): void {
    this.group.announce(`-failover-abort-${reason}`, this.group.primary);
    this.attempt = undefined;
  }
}

/** A server that reports itself as a primary has the default priority. */
export const priorityOf = (one: Instance): number => Number(one.info.get('slave_priority') ?? 100);
