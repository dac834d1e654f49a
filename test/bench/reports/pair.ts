/** What the measure needs to know of a pair of a wrong and a fixed program. */
import type { SavedFailure } from '../../../sim/pipeline/index.ts';
import type { Subject } from '../../../sim/load/run/index.ts';
import type { judge } from './judge.ts';

export interface Failed {
  /** The text that the user gets. */
  readonly report: string;
  readonly saved: SavedFailure;
  /** The wrong program. */
  readonly subject: Subject;
  /** With this seed the first run fails. */
  readonly seed: number;
  /** The events of the run before it was shrunk. */
  readonly found: number;
  /** Seconds from the end of the search until the report was written. */
  readonly shrinkSeconds: number;
}

export interface Pair {
  readonly name: string;
  /** The reports were not tuned on `further` and `further-histories`. */
  readonly set:
    | 'short'
    | 'long'
    | 'further'
    | 'histories'
    | 'further-histories'
    | 'multi-paxos'
    | 'pbft';
  readonly cause: string;
  /** The JSON fields, result columns and SQL parameters (`$1`) of its input that the fix reads. */
  readonly reads: readonly string[];
  /** The limit on its processor time. */
  readonly seconds: number;
  /** Default: the judge that reads the messages of programs from their bytes. */
  readonly judge?: typeof judge;
  /** Writes the program into `folder`, without its switch and its fix. */
  writeWrong(folder: string): Promise<void>;
  /** Searches and shrinks the program in `folder`. Null if no run fails. */
  fail(folder: string, seconds: number): Promise<Failed | null>;
  /** The scenario `text` with the program in `folder`. */
  opened(folder: string, text: string): Promise<Subject>;
  /** For one of `Happened.clocks`, the scenario `text` with the fix applied from then on. */
  switched(text: string): Promise<(ms: number) => Promise<Subject>>;
}
