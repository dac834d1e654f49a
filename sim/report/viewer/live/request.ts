/** The messages between the live page and its worker: plain data that can be posted. */
import type { Edit } from '../fork/edit.ts';
import type { ForkDone, ForkFailed } from '../fork/request.ts';
import type { Scene } from '../model/scene.ts';

export interface Setup {
  /** A built-in name, or the path of the user's module. */
  readonly protocol: string;
  readonly nodes: number;
  /** The rule that is switched off. */
  readonly mutant: string | null;
  /** Whether a client keeps writing. */
  readonly hasClient: boolean;
  readonly seed?: string;
  /** As a scenario writes them. Raft, Multi-Paxos and PBFT always have the live page's own. */
  readonly options?: Readonly<Record<string, unknown>>;
  /** If set, this is the only invariant. */
  readonly goal?: string;
}

export const seedOf = ({ seed = '1' }: Setup): string => seed;

export interface Breakable {
  readonly id: string;
  readonly description: string;
  readonly minNodes: number;
}

/** What the stage can do to a cluster. Only a live session holds and makes Byzantine. */
export type Action =
  | Exclude<Edit, { readonly type: 'delay' | 'cut' }>
  /** With `drops`, a live session also loses the messages that are on the cut links. */
  | (Extract<Edit, { readonly type: 'cut' }> & { readonly drops?: true })
  | { readonly type: 'hold'; readonly event: string }
  | { readonly type: 'byzantine'; readonly node: string };

export interface TimedAction {
  readonly atUs: number;
  readonly action: Action;
}

/** What a user did in a live session, and the time that it has reached. */
export interface Recording {
  readonly past: readonly TimedAction[];
  readonly nowUs: number;
  /** The release that made its link. Links up to 0.13.0 name none. */
  readonly release?: string | undefined;
}

export interface Link extends Recording {
  /** Absent in a challenge, whose setup only the lesson decides. */
  readonly setup?: Setup;
}

export type LiveRequest =
  | { readonly type: 'begin'; readonly setup: Setup; readonly recording?: Recording }
  | { readonly type: 'parse'; readonly address: string }
  /** Goes forwards or back to a time, in microseconds. */
  | { readonly type: 'go'; readonly toUs: number }
  | { readonly type: 'act'; readonly actions: readonly Action[] }
  | { readonly type: 'save' }
  /** Shrinks the session, in which a lamp is red. The answer is that of a finished search. */
  | { readonly type: 'explain' }
  /** One slice of the search for the failure of the setup's mutant, counted from 0. */
  | { readonly type: 'search'; readonly setup: Setup; readonly slice: number };

export interface Moment {
  readonly type: 'moment';
  readonly scene: Scene;
  readonly nowUs: number;
  /** When the next event is due, and how far the session has run. */
  readonly nextUs: number;
  readonly endUs: number;
  /** The times of the latest actions. */
  readonly marks: readonly number[];
  /** The actions up to now. */
  readonly past: readonly TimedAction[];
  /** Only in the answer to `begin`. */
  readonly breakable?: readonly Breakable[];
  /** In the same answer: why the session ends before the last action of its recording. */
  readonly problem?: string | undefined;
}

export interface Searched {
  readonly type: 'searched';
  readonly runs: number;
  readonly isOver: boolean;
  readonly shortest?: ForkDone;
  /** The same schedule with the rule switched on. */
  readonly correct?: ForkDone;
  /** If false, `shortest` is the mutant's stored schedule or the whole session. */
  readonly isFound?: boolean;
}

interface Parsed {
  readonly type: 'link';
  readonly link: Link;
}

export type LiveAnswer = Moment | Parsed | Searched | ForkDone | ForkFailed;
