/** What a rule about single steps of a user's Raft reads and returns. */
import type { Finding, Invariant, RaftSuspicion, WorldView } from '../../../sim/engine/index.ts';
import type { ServerObservation } from '../observation.ts';
import type { Before, Entry, Server } from '../server.ts';

/** A server as it has reported itself. Never changed: forks share it. */
export interface Report {
  readonly node: number;
  readonly name: string;
  readonly event: number;
  readonly state: Server & Readonly<Before>;
  readonly observation: ServerObservation;
  /** Schism has read it itself, from a server that has loaded its state and awaits no write. */
  readonly isSettled: boolean;
}

export interface Step {
  readonly world: WorldView;
  readonly report: Report;
  /** The same server's previous report, which may be from before a restart. */
  readonly previous: Report | undefined;
  readonly isSameProcess: boolean;
  /** By node, the last report of each server of the cluster, also while it is down. */
  readonly reports: readonly (Report | undefined)[];
  /** Schism reads the servers' states itself, so no report is late. */
  readonly isCurrent: boolean;
  /** By node, the last event at which a message from another node arrived there. */
  readonly heardAt: readonly (number | undefined)[];
  /** A message from another node has reached this server's process. */
  readonly hasHeard: boolean;
  /** The last event before this one by which the server had stored or sent all that it showed. */
  readonly keptUntil: number;
  describe(this: void, entry: Entry): string;
  /** `explain` is called only the first time in a run. */
  suspect(suspicion: RaftSuspicion, explain: () => Finding): void;
}

export interface StepChecker {
  /** Whether the run has had a step that the rule could have refused. */
  readonly judged: boolean;
  onReport(step: Step): Finding | null;
  fork(): StepChecker;
}

export interface StepRule extends Pick<Invariant, 'id' | 'title' | 'source'> {
  /** The id of the property that such a step puts at risk. */
  readonly protects: string;
  /** The optional field without which the rule can refuse no step. */
  readonly needs?: 'electorates' | 'votedFor';
  check(): StepChecker;
}

/** A report about something else repeats the old log, and a new process may not have loaded it. */
export function showsLog({ report: { state }, previous, isSameProcess }: Step): boolean {
  if (previous === undefined || !isSameProcess || previous.state.currentTerm === 0) return false;
  const before = previous.state;
  return state.lastIndex > before.lastIndex || state.currentTerm > before.currentTerm;
}

/** With flexible or weighted quorums, less than a majority may be enough. */
export function hasOwnQuorum({ observation }: Report): boolean {
  return observation.quorum !== undefined || observation.hasOwnQuorum === true;
}
