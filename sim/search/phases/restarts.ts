/**
 * Restarts a node right after it has told others something, and then tempts it to say otherwise.
 * A run picks kinds of steps and restarts at each step of those kinds, because a quorum forgets a
 * promise only if several of its nodes do.
 */
import { ChoiceClass, EventKind, isForkable, mixString, valueOf } from '../../engine/index.ts';
import type { PendingEvent, World } from '../../engine/index.ts';
import { pick } from '../../faults/index.ts';
import { observationOf } from '../observation.ts';
import { clientTimer, electionTimeout } from './actions.ts';
import type { Chooser } from './chooser.ts';
import type { Deliveries } from './deliveries.ts';
import { typeOf } from './filter.ts';

/** Each run draws one of each. Both slow down progress, so some runs do without. */
const HOLDING_PERCENTS = [0, 40, 80];
const RIVALRY_PERCENTS = [0, 15, 30];
/** A client's retry may make the restarted node handle one request twice. */
const CLIENT_RETRY_PERCENT = 30;
/** The leader's next round makes followers promise again while campaigns are in flight. */
const LEADER_ROUND_PERCENT = 70;

/** The share of kinds that a run picks, in percent. A single value is missing from the disk: */
const UNSAVED_VALUE = 85;
/** A log or table differs from the disk, as it often may, or the node knows no leader: */
const UNSETTLED = 15;
const OTHER = 4;

export class Restarts {
  private readonly chooser: Chooser;
  private readonly deliveries: Deliveries;
  private readonly world: World;
  /** In percent: what a node sent before its restart is held, and all followers time out. */
  private readonly holding: number;
  private readonly rivalry: number;
  /** The ids of the messages that `contest` has held. */
  private readonly campaigns: number[] = [];

  constructor(chooser: Chooser, deliveries: Deliveries, world: World) {
    this.chooser = chooser;
    this.deliveries = deliveries;
    this.world = world;
    this.holding = pick((bound) => chooser.below(bound), HOLDING_PERCENTS);
    this.rivalry = pick((bound) => chooser.below(bound), RIVALRY_PERCENTS);
  }

  /** May plan a restart of the node at which `last` has just happened. */
  after(last: PendingEvent): void {
    const { chooser, deliveries, world } = this;
    const { choices, planned, salt } = chooser;
    const { actor: node } = last;
    const count = choices.startOf(ChoiceClass.client);
    const sent = count === 0 ? null : choices.delivery(count - 1);
    if (sent?.cause !== world.eventIndex || sent.kind === EventKind.disk) return;
    const kind = mixString(mixString(salt, typeOf(last)), typeOf(sent));
    if (valueOf(kind, 100) >= this.shareAt(node)) return;
    const [crash, restart] = chooser.restartOf(node);
    if (crash() < 0) return;
    if (chooser.percent(this.holding)) deliveries.holdLatest();
    const isRival = (event: PendingEvent) =>
      event.actor === node && event.from !== last.from && typeOf(event) === typeOf(last);
    const moves = [crash, restart, () => deliveries.release(isRival)];
    if (chooser.percent(CLIENT_RETRY_PERCENT)) moves.push(() => clientTimer(chooser));
    planned.unshift(...moves);
  }

  /**
   * May plan a timeout at every follower, so that candidates meet in one epoch. What they send is
   * held, and the leader's next round may overtake it.
   */
  contest(leader: number): boolean {
    const { chooser, deliveries, world } = this;
    if (leader < 0 || !chooser.percent(this.rivalry)) return false;
    const nodes = [...world.nodes.keys()];
    const timeoutAt = (node: number) => () => electionTimeout(chooser, (other) => other === node);
    const hold = () => {
      this.campaigns.push(...deliveries.holdLatest());
      return -1;
    };
    for (const node of nodes) if (node !== leader) chooser.planned.push(timeoutAt(node), hold);
    if (chooser.percent(LEADER_ROUND_PERCENT)) chooser.planned.push(timeoutAt(leader));
    return true;
  }

  /** One of the messages that `contest` has held, or -1. */
  campaign(): number {
    const { campaigns, deliveries } = this;
    if (campaigns.length === 0) return -1;
    const choice = deliveries.release((event) => campaigns.includes(event.id));
    if (choice < 0) campaigns.length = 0;
    return choice;
  }

  private shareAt(node: number): number {
    const { world } = this;
    const seen = observationOf(world, node);
    if (seen === null) return 0;
    const { state, durable } = world.nodes[node] as { state: Fields; durable: Fields };
    let share = seen.leader === null ? UNSETTLED : OTHER;
    for (const field of world.protocol.durable) {
      const held = state?.[field];
      const saved = durable?.[field];
      if (held === saved) continue;
      if (typeof held !== 'object' && durable !== null) return UNSAVED_VALUE;
      if (versionOf(held) !== versionOf(saved)) share = UNSETTLED;
    }
    return share;
  }
}

type Fields = Readonly<Record<string, unknown>> | null;

function versionOf(value: unknown): number {
  return typeof value === 'object' && value !== null && isForkable(value) ? value.version : -1;
}
