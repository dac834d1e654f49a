/** The random settings of a `phases` run. Diverse runs cover more than average ones do. */
import type { Rng } from '../rng.ts';

/** Probabilities are in percent. A value that is listed twice is chosen twice as often. */
const VALUES = {
  /** The length of the run, in percent of the horizon. */
  length: [50, 100, 100, 200, 400],
  order: ['oldest', 'newest', 'any'],
  /** A phase isolates a minority. */
  isolation: [0, 60, 95, 95],
  /** A phase holds back a type of message, from or to some of the nodes. */
  byType: [0, 15, 30],
  /** A single message is held back. */
  stray: [0, 0, 4, 15],
  /** Another phase begins when the network is quiet. */
  newPhase: [4, 15, 40],
  /** A new phase also begins after this many actions without a new leader or decision. */
  patience: [3, 6, 16],
  /** While the leader is isolated, the next action is a timeout among the others. */
  election: [30, 75],
  /** A follower's timer fires when it is picked. */
  unrest: [5, 25, 100],
  /**
   * Which changes count: role, epoch, voters and decisions at `all` nodes or at `leaders`; the same
   * without decisions (`new leaders`); or responses that complete an operation (`answers`).
   */
  watches: ['all', 'leaders', 'new leaders', 'answers', 'answers'],
  /** Another phase begins right after such a change. */
  phaseAtChange: [0, 10, 30, 30],
  /** The changed node crashes. */
  crashAtChange: [0, 0, 0, 4, 15],
  /** The changed node receives its held messages. */
  releaseAtChange: [0, 0, 25],
  /** The changed node receives a request. */
  operationAtChange: [0, 10, 30],
  /** An action immediately follows the change. */
  actionAtChange: [0, 0, 20],
  /** A held message of the same type arrives instead of the new one. */
  swap: [0, 15, 60],
  /** A node that sends a message first receives a held one from that receiver. */
  crossing: [0, 0, 60],
  /** A type of message or timer that is new to the run gets special attention. */
  novelty: [0, 70],
  /** The held messages of a link arrive just before a new one. */
  backlog: [0, 0, 50],
  /** Another operation follows an operation at once. */
  pipeline: [0, 20, 60],
  /** A write to a disk completes only when the network is quiet. */
  slowWrites: [0, 50, 100],
  /** A request goes to a node although it does not lead. */
  misdirected: [0, 10, 60],
  /** Without leaders, requests go to one node, and their kinds are equally likely. */
  focus: [0, 100],
  /**
   * After an operation, each leaderless node fires a timer, which spreads the operation's effect.
   */
  settle: [0, 90],
  /** An action does not wait until the network is quiet. */
  haste: [0, 0, 3, 12],
  /** A timer fires at other nodes too, or repeatedly at the same one. */
  burst: [0, 0, 40],
  /** The weights of the actions. */
  operation: [20, 60, 150],
  timer: [15, 40, 80],
  clientTimer: [3, 30, 60],
  release: [0, 8, 30],
  crash: [0, 0, 4],
  twin: [0, 0, 0, 15],
  /** A Byzantine node starts a phase as its twin or with amnesia. */
  twinAtPhase: [0, 0, 90],
  /** A copy of this many first messages of each type is held back, and of fewer later ones. */
  duplicates: [0, 0, 2],
  /** Byzantine nodes forge a type of message. */
  lying: [0, 20, 40, 70],
} as const;

export type Settings = { readonly [Name in keyof typeof VALUES]: (typeof VALUES)[Name][number] };

export function drawSettings(rng: Rng): Settings {
  const drawn = Object.entries(VALUES).map(([name, values]) => [
    name,
    values[rng.below(values.length)],
  ]);
  return Object.fromEntries(drawn) as Settings;
}
