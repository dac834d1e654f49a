/** Records the votes and locks of the correct replicas, and judges each new vote. */
import { finish, hashPlain, ModuleError, runFact } from '../../sim/engine/index.ts';
import type { Fact, Finding, Monitor, NodeView, RunFact } from '../../sim/engine/index.ts';
import type { World, WorldView } from '../../sim/engine/index.ts';
import { hasLostSyncedData } from '../nodes.ts';
import type { VoteSource } from '../voting/index.ts';
import { isSameChoice, LockFields, type Choice } from './fields.ts';
import { Holder, type Lock } from './holder.ts';
import { isBoundBy, rulingOn, type Backing } from './rule.ts';

export const LOCKS = 'consensus/locks';

/** Names the observed fields that may be misspelt. */
export type HintsFor = (fields: readonly string[]) => string[];

export class LockMonitor implements Monitor {
  /** A replica has voted in a view after that of its lock, and the locked value has votes. */
  judged = false;
  private readonly source: VoteSource;
  private readonly hintsFor: HintsFor;
  private holders: Holder[] = [];
  /** Replaced, never changed. */
  private backings: readonly Backing[] = [];
  private hasLock = false;
  private isUnsure = false;
  private isExcused = false;

  constructor(source: VoteSource, hintsFor: HintsFor) {
    this.source = source;
    this.hintsFor = hintsFor;
  }

  afterEvent(world: WorldView, index: number): Finding | null {
    try {
      return this.follow(world, index);
    } catch (error) {
      // A replica may copy a malformed lie into its vote. The engine makes a warning of that.
      const isAfterLie = (world as World).adversary?.doubtfulLie;
      if (!isAfterLie || !(error instanceof ModuleError)) throw error;
      return { message: error.message, facts: [] };
    }
  }

  tallied(): RunFact[] {
    const facts: RunFact[] = this.isUnsure ? ['parents-incomplete'] : [];
    if (this.isExcused) {
      facts.push(
        runFact('check-outcome', { invariant: LOCKS, outcome: 'dropped', cause: 'excused' }),
      );
    }
    const isReported = { lock: this.hasLock, votes: this.backings.length > 0 };
    for (const [field, wasSeen] of Object.entries(isReported)) {
      if (!wasSeen) facts.push(runFact('field-unreported', { invariant: LOCKS, field }));
    }
    return facts;
  }

  fork(): LockMonitor {
    const holders = this.holders.map((holder) => holder.fork());
    return Object.assign(new LockMonitor(this.source, this.hintsFor), this, { holders });
  }

  hash(place = (node: number): number => node): number {
    let sum = 0;
    this.holders.forEach((holder, node) => (sum = (sum + finish(holder.hash(place(node)))) | 0));
    for (const { height, view, key, phase, voters } of this.backings) {
      for (const node of voters)
        sum = (sum + finish(hashPlain(place(node), [height, view, key, phase]))) | 0;
    }
    return sum;
  }

  private follow(world: WorldView, index: number): Finding | null {
    const node = world.nodes[index] as NodeView;
    const holder = (this.holders[index] ??= new Holder());
    if (holder.incarnation !== node.incarnation) holder.restart(node.incarnation);
    const event = world.eventIndex;
    const hasSent = node.sentAt === event;
    const fields = this.fieldsOf(world, node);
    holder.isUnobserved = fields === null && (hasSent || holder.isUnobserved);
    holder.hasHiddenVotes ||= holder.isUnobserved && node.state === null;
    if (fields === null) return null;
    // A replica may take back a lock that it could not store.
    if ((world as World).nodes[index]?.disk.refusal) holder.dropUnannounced();
    const votes = holder.newVotes(fields);
    for (const vote of votes) {
      const finding = this.noteVote(world, node, vote, fields);
      if (finding !== null) return finding;
    }
    const isBusy = node.isWriting === true || this.source.isWorking(node.state as object);
    const hasWritten = node.wroteAt === event;
    holder.endEvent(fields, { event, hasVoted: votes.length > 0, hasSent, hasWritten, isBusy });
    this.hasLock ||= holder.lock !== null;
    return null;
  }

  /** Null while the node is down or starts. */
  private fieldsOf(world: WorldView, { state }: NodeView): LockFields | null {
    const observed = state && this.source.observe(state, world);
    if (observed === null) return null;
    const fields = new LockFields(observed, (problem) => {
      const all = [problem, ...this.hintsFor(Object.keys(observed))];
      return this.source.mistake(`for ${LOCKS}, ${all.join('; ')}`);
    });
    // Most runs never need it, and a missing field must not wait for one that does.
    fields.quorum();
    return fields;
  }

  private noteVote(
    world: WorldView,
    node: NodeView,
    vote: Choice,
    fields: LockFields,
  ): Finding | null {
    const known = this.backings.findLast((one) => isSameChoice(one, vote));
    const voters = known?.voters ?? [];
    // A restarted replica may repeat a vote that it has cast before its lock.
    if (voters.includes(node.index)) return null;
    // The lock of the last observation: a lock of this event may be newer than the vote.
    const { lock } = this.holders[node.index] as Holder;
    const isBound = lock !== null && isBoundBy(lock, vote);
    const finding = isBound ? this.judge(world, node, vote, lock, fields) : null;
    const others = this.backings.filter((one) => one !== known);
    this.backings = [...others, { ...(known ?? vote), voters: [...voters, node.index] }];
    return finding;
  }

  private judge(
    world: WorldView,
    node: NodeView,
    vote: Choice,
    lock: Lock,
    fields: LockFields,
  ): Finding | null {
    const { backings } = this;
    const nodes = [...world.nodes.keys()];
    const byzantine = nodes.filter((one) => world.isByzantine(one));
    const ruling = rulingOn(vote, lock, { fields, backings, unknown: byzantine });
    const isBacked = backings.some(({ height, key }) => height === lock.height && key === lock.key);
    if (ruling === 'unsure') this.isUnsure = true;
    if (ruling === 'allowed') this.judged ||= isBacked;
    if (ruling !== 'forbidden') return null;
    const unknown = [...byzantine, ...nodes.filter((one) => this.mayHaveHiddenVotes(one))];
    const isFromEarlierStart = lock.incarnation !== node.incarnation;
    const hasLostDisk = isFromEarlierStart && hasLostSyncedData((world as World).struck, node.id);
    if (hasLostDisk || rulingOn(vote, lock, { fields, backings, unknown }) === 'allowed') {
      this.isExcused = true;
      return null;
    }
    this.judged = true;
    return findingOf(world, node, vote, lock, isBacked);
  }

  private mayHaveHiddenVotes(node: number): boolean {
    const holder = this.holders[node];
    return holder !== undefined && (holder.isUnobserved || holder.hasHiddenVotes);
  }
}

function findingOf(
  world: WorldView,
  { id, incarnation }: NodeView,
  vote: Choice,
  lock: Lock,
  isBacked: boolean,
): Finding {
  const isChain = lock.height === null;
  const place = isChain ? '' : ` at height ${lock.height}`;
  const hasRestarted = lock.incarnation !== incarnation;
  const proved = isChain ? `a block that ${vote.text} extends` : vote.text;
  const last = vote.view - 1;
  const views = last === lock.view ? `view ${last}` : `any view from ${lock.view} to ${last}`;
  const facts: Fact[] = [
    { text: `${id} locks ${lock.text} of view ${lock.view}${place}`, node: id, event: lock.event },
    {
      text: `${id} votes for ${vote.text} in view ${vote.view}${place}`,
      node: id,
      event: world.eventIndex,
    },
    { text: `no quorum has voted for ${proved} in ${views}` },
  ];
  if (!isBacked) {
    facts.push({
      text: 'no vote has the locked value; `lock` and `votes` must name a value alike',
    });
  }
  const which = hasRestarted ? 'its lock from before a restart' : 'its lock';
  return {
    key: hasRestarted ? 'lock broken after a restart' : 'lock broken',
    message: `${id} votes against ${which}${place}, without a proof that is as late as the lock`,
    facts,
  };
}
