/**
 * The odds of turns. Each attempt draws one value of each list, so that some attempts omit a kind
 * of move entirely and others repeat it (Groce et al., Swarm testing, ISSTA 2012).
 */
import type { Dice } from '../attack/dice.ts';

/** Probabilities in percent, except for `waves`. */
const STYLES = {
  /** The most waves of a turn. Short turns leave votes and locks, and long ones decide. */
  waves: [3, 5, 8, 12],
  /** All correct nodes take part, as a fast path may require: from the start, or after a wave. */
  everyone: [10, 40],
  join: [0, 0, 30],
  /** The side consists of the nodes that have decided least, which may still decide otherwise. */
  behind: [0, 70],
  /** The turn ends when one node is ahead of all, before it can tell the others. */
  endsAtDecision: [0, 70],
  /** The turn continues an earlier one, so that another side sees another end of it. */
  resume: [15, 50],
  /** Old messages arrive first. */
  release: [0, 15, 50],
  /** A single message within the side is held back, so that its nodes count different votes. */
  stray: [0, 0, 10],
  /** A correct node restarts first. Few flaws need both that and a lie. */
  restart: [0, 0, 0, 0, 0, 0, 0, 40],
  /** A Byzantine node's own code goes back to an earlier state, and so contradicts itself. */
  rewind: [0, 20, 60],
  /** Its own code is not heard, because only a node's first vote may count. */
  mute: [0, 0, 30, 100],
  /**
   * A Byzantine node speaks when nothing else can happen, which completes a quorum that lacks one
   * vote.
   */
  lieWhenQuiet: [50, 100],
  /** It speaks before a wave, which mostly just disturbs the turn. */
  lieFirst: [0, 0, 10, 30],
  /** It speaks in place of its own code, which knows when it has the right to be heard. */
  lieInstead: [0, 30, 70],
};

export type Style = Readonly<Record<keyof typeof STYLES, number>>;

export function drawStyle(dice: Dice): Style {
  const style: Record<string, number> = {};
  for (const [name, values] of Object.entries(STYLES)) style[name] = dice.oneOf(values);
  return style as Style;
}

/** Probabilities that are the same in every attempt, in percent. */
export const PERCENT = {
  /** In a large cluster the side has a spare node, so that its members count different quorums. */
  spareNode: 50,
  /** No node hears what the nodes send at their start, so the first epoch stays empty. */
  silentStart: 10,
  /** A leader with nothing to do gets a request. Otherwise its epoch may end. */
  request: 50,
  /** A turn opens with a lie, such as a second proposal, and not with timeouts. */
  openingLie: 30,
  /** The next receiver gets a lie of its own. A quorum needs the same one. */
  otherLie: 15,
  /** A lie with a rare effect is followed up. Otherwise it may be the first of several. */
  followUp: 60,
  /** One node times out alone, and so gets ahead of the others. */
  loneTimeout: 15,
  /** Durations only suggest which timer ends an epoch, so sometimes any timer fires. */
  anyTimer: 20,
  /** The last wave reaches one node, which is then alone with a lock or a decision. */
  loneReceiver: 50,
  /** A Byzantine node keeps its state after a turn, to go back to it. */
  snapshot: 40,
  /** It goes back to its initial state instead, and hears the messages of one turn again. */
  amnesia: 30,
  rehear: 40,
};

/** An effect is rare until this many lies have had it. */
export const RARE_EFFECT = 64;

/**
 * The rest of a turn after such a lie: more waves, in which the Byzantine nodes only complete
 * quorums.
 */
export const FOLLOW_UP = { waves: 10, stray: 0, lieWhenQuiet: 100, lieFirst: 0, lieInstead: 0 };

/** How many epochs a timeout advances. Two skip a leader. */
export const EPOCH_STEPS = [1, 1, 1, 1, 2];
