/** What readers of history files answer: a history, or what is wrong with the text. */
import type { History } from '../index.ts';

/** One thing that is wrong: where, and what was expected instead. */
export interface Problem {
  /** Counted from 1. */
  readonly line: number;
  readonly message: string;
}

/** Values may stand so deep inside of one another; those of histories stand about five deep. */
export const DEEPEST = 500;

/** Reading ends with so many problems: a file that is wrong in each line is so for one reason. */
export const mostProblems = 100;

export function isFull(problems: readonly Problem[]): boolean {
  return problems.length >= mostProblems;
}

/** The formats that can be read. */
export type FormatName = 'etcd-log' | 'jepsen-log' | 'edn' | 'jepsen-json' | 'json-lines';

export interface ReadHistory {
  readonly format: FormatName;
  readonly history: History;
  /** The model that the operations speak of; null when they do not tell. */
  readonly model: string | null;
  /** Which object judges it, where the model is known by several names; null with the model. */
  readonly object: string | null;
  /** Each key of the inputs names an object of its own, to be judged alone. */
  readonly isKeyed: boolean;
  /** A register's read of null may mean that nobody knows what it returned. */
  readonly isNullUnknown: boolean;
  /** When the final reads began, after which no update was under way; null when none is marked. */
  readonly quiescentAt: number | null;
  /** When not empty, the history is not to be used. At most `mostProblems`, more or less. */
  readonly problems: readonly Problem[];
}

/** The answer for a text of which nothing can be used. */
export function unusable(format: FormatName, problems: readonly Problem[]): ReadHistory {
  const nothing = { history: [], model: null, object: null, quiescentAt: null };
  return { ...nothing, isKeyed: false, isNullUnknown: false, format, problems };
}
