/** What is drawn once for a run of phases. Runs that differ much reach more than average ones. */
import type { Rng } from '../rng.ts';

/** Chances are in percent; a value that stands twice is drawn twice as often. */
const VALUES = {
  /** Of the run, in percent of the horizon. */
  length: [50, 100, 100, 200, 400],
  order: ['oldest', 'newest', 'any'],
  /** A phase isolates a minority. */
  isolation: [0, 60, 95, 95],
  /** A phase holds back a type of message, from or to some of the nodes. */
  byType: [0, 15, 30],
  /** Any one message is held back. */
  stray: [0, 0, 4, 15],
  /** Another phase begins when the network is quiet. */
  turn: [4, 15, 40],
  /** Or after so many actions without a new leader or decision. */
  patience: [3, 6, 16],
  /** While the leader is isolated, the next action is a timeout among the others. */
  election: [30, 75],
  /** A follower's timer that is drawn fires. */
  unrest: [5, 25, 100],
  /**
   * Which changes count: those of role, epoch, voters and decisions, at all nodes or at leaders;
   * the same without decisions; or that a node's answer has ended an operation.
   */
  watches: ['all', 'leaders', 'new leaders', 'answers', 'answers'],
  /** Another phase begins right after such a change. */
  turnAtChange: [0, 10, 30, 30],
  /** That node crashes then. */
  crashAtChange: [0, 0, 0, 4, 15],
  /** Or it gets what was held back from it. */
  releaseAtChange: [0, 0, 25],
  /** Or it gets a request. */
  operationAtChange: [0, 10, 30],
  /** Or an action follows at once. */
  actionAtChange: [0, 0, 20],
  /** In place of a message arrives one of its type that was held back. */
  swap: [0, 15, 60],
  /** A node that has sent a message first gets one that was held back on the way back. */
  crossing: [0, 0, 60],
  /** A type of message or timer that is new to the run gets special attention. */
  novelty: [0, 70],
  /** Before a message arrives what was held back on its link. */
  backlog: [0, 0, 50],
  /** Another operation follows an operation at once. */
  pipeline: [0, 20, 60],
  /** A write to a disk completes only when the network is quiet. */
  slowWrites: [0, 50, 100],
  /** A request goes to a node although it does not lead. */
  misdirected: [0, 10, 60],
  /** Without leaders, requests go to one node, and their kinds are equally likely. */
  focus: [0, 100],
  /** After an operation, nodes without a leader get a timer each, which spreads its effect. */
  settle: [0, 90],
  /** An action does not wait until the network is quiet. */
  haste: [0, 0, 3, 12],
  /** A timer fires at other nodes too, or at the same one again and again. */
  burst: [0, 0, 40],
  /** The weights of the actions. */
  operation: [20, 60, 150],
  timer: [15, 40, 80],
  clientTimer: [3, 30, 60],
  release: [0, 8, 30],
  crash: [0, 0, 4],
  twin: [0, 0, 0, 15],
  /** A liar begins a phase as its twin, or without its memory. */
  twinAtTurn: [0, 0, 90],
  /** A copy of a message is held back. */
  duplicate: [0, 0, 5],
  /** Liars lie in a type of message. */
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
