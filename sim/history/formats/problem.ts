/** The result of reading a history file: a history, or a list of problems. */
import type { History } from '../index.ts';

/** One problem: its line, and what was expected there. */
export interface Problem {
  /** Counted from 1. */
  readonly line: number;
  readonly message: string;
}

/** The maximum nesting of values. Real histories are about five levels deep. */
export const DEEPEST = 500;

/** Reading stops after this many problems, which then usually have one common cause. */
export const mostProblems = 100;

export function isFull(problems: readonly Problem[]): boolean {
  return problems.length >= mostProblems;
}

/** The formats that can be read. */
export type FormatName = 'etcd-log' | 'jepsen-log' | 'edn' | 'jepsen-json' | 'json-lines';

export interface ReadHistory {
  readonly format: FormatName;
  readonly history: History;
  /** The model of the operations, or null if it cannot be detected. */
  readonly model: string | null;
  /** The object that checks the model, which may have several names. Null if `model` is. */
  readonly object: string | null;
  /** Each key is a separate object and is checked separately. */
  readonly isKeyed: boolean;
  /** A register's read of null may mean that the result is unknown. */
  readonly isNullUnknown: boolean;
  /** When the final reads began, with no update in flight. Null if none is marked. */
  readonly quiescentAt: number | null;
  /** For a log of events: by the time of each, its position in the file. */
  readonly eventPositions?: readonly number[];
  /** If not empty, the history is unusable. Limited to about `mostProblems`. */
  readonly problems: readonly Problem[];
}

/** The result for an unusable text. */
export function unusable(format: FormatName, problems: readonly Problem[]): ReadHistory {
  const nothing = { history: [], model: null, object: null, quiescentAt: null };
  return { ...nothing, isKeyed: false, isNullUnknown: false, format, problems };
}
