/**
 * The random walk of a protocol that decides without any request, such as Paxos for one value. It
 * is safe only if quorums overlap, which an ordinary walk seldom tests: nearly every broadcast
 * reaches every node. Here a broadcast reaches a quorum at most, and the rest of it comes late.
 * Such a walk is over after a few ballots, so a run makes several.
 */
import { ChoiceClass, EventKind, valueOf } from '../../engine/index.ts';
import type { AnyMessage, Choices, PendingEvent, Strategy } from '../../engine/index.ts';
import { shuffled } from '../../faults/index.ts';
import { Rng } from '../rng.ts';
import { untimedRuns, type Runs, type SearchContext } from '../search-strategy.ts';
import { choicesIn, ordinaryChoice } from '../weights.ts';
import { endRun } from './end-run.ts';

/** The events of all walks of a run, in horizons. */
const HORIZONS = 6;
/** How many nodes a broadcast lacks for a quorum. */
const SHORTFALLS = [0, 0, 0, 0, 1, Infinity];
/** Most protocols give each ballot or view to the next node, and ignore a lower one. */
const IN_TURN_PPM = 750_000;

/** The probabilities of one walk, in parts per million. */
function drawOdds(rng: Rng) {
  return {
    /** A broadcast reaches other nodes than the one before. */
    otherNodes: rng.among([500_000, 1_000_000, 1_000_000]),
    /** A message is followed by a held one of its type, which must not undo it. */
    stale: rng.among([0, 700_000, 700_000]),
    /** A step is that of an ordinary walk: any message, or a fault. */
    ordinary: rng.among([0, 50_000]),
    /** A timer fires while messages are on their way. */
    early: rng.among([0, 0, 50_000]),
    /** When only held messages are left, a node crashes and restarts. */
    crash: rng.among([0, 100_000, 300_000]),
    /** Or else one of those comes before the next timer. */
    late: rng.among([0, 300_000]),
  };
}

export function quorumWalks(context: SearchContext): Runs {
  const walks = untimedRuns(context, (seed) => new QuorumWalk(seed, context), endRun);
  return {
    run(number, watch) {
      const rng = new Rng(context.seedOf(number));
      let events = 0;
      // Walks count too, because nothing may be left to happen in a world.
      for (let count = 1; ; count++) {
        const walk = rng.bits();
        const played = walks.run(walk);
        events += played.events;
        if (played.violation === null && events + count < HORIZONS * context.scope.horizon)
          continue;
        return { ...(watch === undefined ? played : walks.run(walk, watch)), events };
      }
    },
  };
}

class QuorumWalk implements Strategy {
  readonly name = 'random-walk';
  readonly order = 'untimed';
  readonly draw = valueOf;
  private readonly choices: Choices;
  private readonly quorum: number;
  private readonly rng: Rng;
  private readonly odds: ReturnType<typeof drawOdds>;
  private readonly takesTurns: boolean;
  /** The ids of the messages that are held back. */
  private readonly held = new Set<number>();
  private nodes = 0;
  private unreached: readonly number[] = [];
  private newestId = -1;
  private lastDelivery: PendingEvent | null = null;
  private lastTimedOut = -1;

  constructor(seed: number, { choices, quorum }: SearchContext) {
    const rng = new Rng(seed);
    this.choices = choices;
    this.quorum = quorum;
    this.rng = rng;
    this.odds = drawOdds(rng);
    this.takesTurns = rng.happens(IN_TURN_PPM);
  }

  begin({ nodes }: { readonly nodes: number }): void {
    this.nodes = nodes;
    this.drawUnreached();
  }

  choose(): number {
    const { choices } = this;
    const deliveries = choicesIn(choices, ChoiceClass.deliver);
    this.holdBack(deliveries.map((one) => choices.delivery(one)));
    const choice = this.planned(deliveries) ?? ordinaryChoice(choices, this.rng);
    this.lastDelivery = choice < deliveries.length ? choices.delivery(choice) : null;
    return choice;
  }

  private planned(deliveries: readonly number[]): number | undefined {
    const { choices, odds, rng } = this;
    if (rng.happens(odds.ordinary)) return undefined;
    const due = deliveries.filter((one) => !this.held.has(choices.delivery(one).id));
    return (
      this.oneOf(choicesIn(choices, ChoiceClass.restart)) ??
      (rng.happens(odds.stale) ? deliveries.find((one) => this.isStale(one)) : undefined) ??
      (rng.happens(odds.early) ? this.timeout() : undefined) ??
      this.oneOf(due) ??
      (rng.happens(odds.crash) ? this.oneOf(choicesIn(choices, ChoiceClass.crash)) : undefined) ??
      (rng.happens(odds.late) ? this.oneOf(deliveries) : undefined) ??
      this.timeout() ??
      this.oneOf(deliveries)
    );
  }

  /** If the last event has sent several messages, it holds back those to the unreached nodes. */
  private holdBack(deliveries: readonly PendingEvent[]): void {
    const sent = deliveries.filter(
      ({ id, kind }) => id > this.newestId && kind === EventKind.message,
    );
    this.newestId = sent.at(-1)?.id ?? this.newestId;
    if (sent.length < 2) return;
    if (this.rng.happens(this.odds.otherNodes)) this.drawUnreached();
    for (const { id, actor } of sent) if (this.unreached.includes(actor)) this.held.add(id);
  }

  private drawUnreached(): void {
    const { rng } = this;
    const reached = Math.max(0, this.quorum - rng.among(SHORTFALLS));
    this.unreached = shuffled(this.nodes, (bound) => rng.below(bound)).slice(reached);
  }

  /** Whether the last delivery has overtaken this one, with the same receiver and type. */
  private isStale(choice: number): boolean {
    const { lastDelivery: last } = this;
    const { id, actor, payload } = this.choices.delivery(choice);
    if (last?.kind !== EventKind.message || !this.held.has(id)) return false;
    const isSameType = (payload as AnyMessage).type === (last.payload as AnyMessage).type;
    return isSameType && actor === last.actor && id < last.id;
  }

  private timeout(): number | undefined {
    const { choices } = this;
    const timers = choicesIn(choices, ChoiceClass.timer);
    const choice = this.takesTurns
      ? (timers.find((one) => choices.actor(one) > this.lastTimedOut) ?? timers[0])
      : this.oneOf(timers);
    if (choice !== undefined) this.lastTimedOut = choices.actor(choice);
    return choice;
  }

  private oneOf(choices: readonly number[]): number | undefined {
    return choices[this.rng.below(choices.length)];
  }
}
