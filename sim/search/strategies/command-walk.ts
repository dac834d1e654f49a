/**
 * The random walk of a class that has clients but no log. Nothing there shows where to aim a
 * fault, and an ordinary walk lets most commands time out, which leaves its history little to
 * check. Here a command mostly runs to its end before the next begins, and its node reaches
 * only some of the others meanwhile.
 */
import { ChoiceClass, Choices, EventKind, run, timed, valueOf } from '../../engine/index.ts';
import type { PendingEvent, Strategy } from '../../engine/index.ts';
import { shuffled } from '../../faults/index.ts';
import { ScopedBounds } from '../bounds.ts';
import { Rng } from '../rng.ts';
import type { Scope } from '../scope.ts';
import { forever, type Runs, type SearchContext } from '../search-strategy.ts';
import { endRun } from './end-run.ts';
import { choicesIn, ordinaryChoice } from '../weights.ts';

/** How many nodes a command reaches beyond a quorum. With -1, it is left half done. */
const SURPLUS = [-1, 0, 0, 0, Infinity];
/** Each run picks one of each of these. The share of other messages that are held back too: */
const HELD_PPM = [0, 30_000, 100_000];
/** The share of steps that are those of an ordinary walk: a fault, a late message, a timeout. */
const ORDINARY_PPM = [0, 0, 20_000, 100_000];
/** The share of steps at which a command begins while another is open. */
const OVERLAP_PPM = [0, 0, 50_000];
/** The share of commands that come from the same client as the one before. */
const SAME_CLIENT_PPM = 500_000;
/** A client gives up after about this many timers of nodes, which may go on for ever. */
const PATIENCE = 40;
/** The length of a run, in horizons. A command takes ten to twenty events. */
const HORIZONS = 2;

interface Cluster {
  readonly nodes: number;
  readonly quorum: number;
  readonly keepsOrder: boolean;
}

export function commandWalks(context: SearchContext): Runs {
  const { keepsOrder, nodeIds } = context.copy(0, timed);
  const cluster = { keepsOrder, nodes: nodeIds.length, quorum: context.quorum };
  const scope = commandScope(context.scope);
  const choices = new Choices(new ScopedBounds(scope));
  return {
    run(number, watch) {
      const walk = new CommandWalk(context.seedOf(number), choices, cluster);
      const world = context.copy(number, walk);
      watch?.(world);
      const { events } = run(world, { untilUs: forever, maxEvents: scope.horizon }, choices);
      return endRun(context, number, world, events, watch);
    },
  };
}

/** Only the length of a run limits its commands and lost messages. */
function commandScope(scope: Scope): Scope {
  const horizon = HORIZONS * scope.horizon;
  const unlessOff = (budget: number): number => (budget === 0 ? 0 : horizon);
  return {
    ...scope,
    horizon,
    operations: unlessOff(scope.operations),
    drops: unlessOff(scope.drops),
  };
}

class CommandWalk implements Strategy {
  readonly name = 'random-walk';
  readonly order = 'untimed';
  readonly draw = valueOf;
  private readonly choices: Choices;
  private readonly rng: Rng;
  private readonly heldPpm: number;
  private readonly ordinaryPpm: number;
  private readonly overlapPpm: number;
  private readonly cluster: Cluster;
  /** By the id of a delivery: whether it is held back. */
  private readonly fates = new Map<number, boolean>();
  private lastClient = -1;
  /** By node: the nodes that it does not reach during its command. */
  private readonly unreached = new Map<number, readonly number[]>();

  constructor(seed: number, choices: Choices, cluster: Cluster) {
    this.choices = choices;
    this.cluster = cluster;
    this.rng = new Rng(seed);
    this.heldPpm = this.oneOf(HELD_PPM) as number;
    this.ordinaryPpm = this.oneOf(ORDINARY_PPM) as number;
    this.overlapPpm = this.oneOf(OVERLAP_PPM) as number;
  }

  begin(): void {}

  choose(): number {
    const { rng } = this;
    if (rng.happens(this.ordinaryPpm)) return this.ordinaryStep();
    const overlap = rng.happens(this.overlapPpm) ? this.command() : undefined;
    return overlap ?? this.loss() ?? this.delivery() ?? this.quietStep() ?? this.ordinaryStep();
  }

  private ordinaryStep(): number {
    return ordinaryChoice(this.choices, this.rng);
  }

  /** On a FIFO link, the next message would bring a held one along. So it is lost instead. */
  private loss(): number | undefined {
    if (!this.cluster.keepsOrder) return undefined;
    const start = this.choices.startOf(ChoiceClass.drop);
    return this.all(ChoiceClass.drop).find((one) => this.isHeld(this.choices.message(one - start)));
  }

  private delivery(): number | undefined {
    const deliveries = this.all(ChoiceClass.deliver);
    const choice = this.oneOf(deliveries.filter((one) => !this.isHeld(this.choices.delivery(one))));
    if (choice === undefined) return undefined;
    const { kind, actor, from } = this.choices.delivery(choice);
    if (kind === EventKind.request) this.unreached.set(actor, this.drawUnreached());
    if (kind === EventKind.response) this.unreached.delete(from);
    return choice;
  }

  private drawUnreached(): number[] {
    const { nodes, quorum } = this.cluster;
    const reached = quorum + (this.oneOf(SURPLUS) as number);
    return shuffled(nodes, (bound) => this.rng.below(bound)).slice(reached);
  }

  /** With nothing to deliver: ends a fault, fires a timer if a command is open, or begins one. */
  private quietStep(): number | undefined {
    const repair = this.oneOf([...this.all(ChoiceClass.restart), ...this.all(ChoiceClass.heal)]);
    if (repair !== undefined) return repair;
    const waits = this.ofClients(EventKind.clientTimer);
    if (waits.length === 0) {
      this.unreached.clear();
      return this.command();
    }
    const retry = waits.find((one) => this.choices.at(one)?.name !== 'timeout');
    const timers = this.rng.below(PATIENCE) === 0 ? [] : this.all(ChoiceClass.timer);
    return retry ?? this.oneOf(timers) ?? this.oneOf(waits);
  }

  private command(): number | undefined {
    const { choices } = this;
    const commands = this.ofClients(EventKind.invoke);
    const same = commands.filter((one) => choices.actor(one) === this.lastClient);
    const stays = same.length > 0 && this.rng.happens(SAME_CLIENT_PPM);
    const choice = this.oneOf(stays ? same : commands);
    if (choice !== undefined) this.lastClient = choices.actor(choice);
    return choice;
  }

  private isHeld({ id, kind, from, actor }: PendingEvent): boolean {
    if (kind !== EventKind.message) return false;
    if (!this.fates.has(id)) {
      const isUnreached = this.unreached.get(from)?.includes(actor) === true;
      this.fates.set(id, isUnreached || this.rng.happens(this.heldPpm));
    }
    return this.fates.get(id) === true;
  }

  private ofClients(kind: EventKind): number[] {
    return this.all(ChoiceClass.client).filter((one) => this.choices.at(one)?.kind === kind);
  }

  private all(choiceClass: ChoiceClass): number[] {
    return choicesIn(this.choices, choiceClass);
  }

  private oneOf(items: readonly number[]): number | undefined {
    return items[this.rng.below(items.length)];
  }
}
