/** The odds of a run of reigns, each with the reason for the choice that it makes. */
import type { Dice } from '../attack/dice.ts';

/** Probabilities in percent. A run draws one entry of each list, so runs differ in kind. */
const STYLES = {
  /** A reign begins with the restart of a node. */
  restart: [0, 0, 10, 30],
  /** The quorum shares as little as it can with the one before, so safety rests on one node. */
  avoidance: [30, 60, 90],
  /** A reign has all nodes, which lets them catch up. */
  wholeCluster: [0, 15, 35],
  /** A leader is elected, and its reign ends before its first messages have all arrived. */
  unheard: [5, 20],
  /** Heartbeats and retransmissions let the quorum catch up. */
  heartbeat: [20, 60],
  /** A request is a listed command, such as a change of members. */
  listedCommand: [0, 15, 35, 60],
  /** Many requests wait at once, which fills a window. */
  burst: [0, 0, 10, 25],
  /** A held message arrives after all. */
  lateMessage: [0, 10, 30],
  /** A reign ends in the middle of its last requests, and so leaves votes behind. */
  openEnd: [40, 70, 100],
  /** Where leaders rotate, a reign has whole requests before those. Each takes many events. */
  wholeRequests: [0, 0, 60],
} as const;

export type Style = Readonly<Record<keyof typeof STYLES, number>>;

export function drawStyle(dice: Dice): Style {
  const drawn = Object.entries(STYLES).map(([name, shares]) => [name, dice.oneOf<number>(shares)]);
  return Object.fromEntries(drawn) as Style;
}

/** Probabilities that all runs share, in percent. */
export const PERCENT = {
  /** The candidate was outside the last quorum, so it lacks what that quorum did. */
  outsider: 40,
  /** A quorum has one node more than it needs. */
  spareNode: 25,
  /** A leader keeps its place, but gets another quorum. */
  leaderStays: 65,
  /** Where leaders rotate, a run has few reigns, so more of them change the leader. */
  rotatingLeaderStays: 35,
  /** It also adds to `unheard`, because a new view begins with the proposals of the old one. */
  rotatingLeaderUnheard: 25,
  /** In a run, each node waits for a request of its own, and cannot pass it on. */
  separateRequests: 67,
  /** After a change of members, the leader gets a quorum of its new voters. */
  newVoters: 70,
  /** A change adds a member. Otherwise the cluster would soon have only one. */
  addition: 35,
  /** One late message arrives, or else the last few of its sender. */
  singleLateMessage: 70,
};

/** A reign draws one entry of a list. */
export const COUNTS = {
  /** Rounds of requests whose messages all arrive. */
  rounds: [0, 0, 1, 1, 2, 3],
  /** Requests in one round. */
  requests: [1, 1, 1, 2, 3],
  rotatingRequests: [1, 1, 2],
  burst: [4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15],
  /** A late message is among this many latest ones that were held for its receiver. */
  lateness: [3, 10, 200],
};

/** Limits of a run. */
export const MOST = {
  reigns: 32,
  /** Its events, in horizons. An event costs more where leaders rotate and sign. */
  horizons: { elected: 3, rotating: 2 },
  /** Its requests and crashes, as multiples of those of the scope. `phases` has the same. */
  operations: 8,
  crashes: 2,
  /** Older held messages no longer arrive late. */
  held: 200,
  /** Late messages of one sender in a row. */
  lateMessages: 6,
  /** A timer may only count ticks, so a timeout fires it this many times. */
  ticks: 12,
  /** Ticks that suffice if a node already suspects its leader. */
  firstTicks: 3,
  /** The events of a round that is cut short, for each node of the quorum. */
  cutEvents: { elected: 4, rotating: 8 },
};
