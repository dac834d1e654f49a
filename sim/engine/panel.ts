/**
 * How the nodes of a protocol are shown to people: one table, a row for each node. A protocol may
 * export a `panel` beside itself; without one its state is shown as a tree. Types only.
 */
import type { Observation } from './protocol.ts';

/** What one node knows of one thing. */
export interface PanelCell {
  /** Its column: a position where there is an order (gaps are shown then), else a name. */
  readonly at: number | string;
  /** Term, ballot or view in which it came to be: it gives the colour, and stands in the cell. */
  readonly epoch?: number;
  readonly text: string;
  /** `open`: only heard of; `held`: the node would tell of it; `decided`: as far as it knows. */
  readonly stage: 'open' | 'held' | 'decided';
  /** Cells of one column whose contents differ contradict one another; '' contradicts nothing. */
  readonly content: string;
  /** What has been counted for it, such as `prepared 2/3`. */
  readonly counts?: readonly string[];
}

export interface PanelRow {
  readonly cells: readonly PanelCell[];
  /** Positions up to here are folded away, in a snapshot or below a checkpoint. */
  readonly folded?: number;
  /** Words for positions that the node keeps: `{ commit: 4, applied: 3 }`. */
  readonly marks?: Readonly<Record<string, number>>;
  /** What this node believes of others, by their names: `{ n2: { match: 3, next: 4 } }`. */
  readonly others?: Readonly<Record<string, Readonly<Record<string, number>>>>;
}

/** States are given as a trace has them: plain data, what can `fork()` as its `toPlain()`. */
export interface Panel {
  /** What a column is: `index`, `slot`, `transaction`. */
  readonly columns: string;
  /** One or two sentences: what the three stages mean here. */
  readonly legend: string;
  /** The fields of the state that `lead` reads. Left out: any. */
  readonly leadFields?: readonly string[];
  /** Who this node is, in the protocol's words; an epoch of -1 is not shown. */
  lead(state: unknown): Pick<Observation, 'role' | 'epoch' | 'leads'>;
  /** An epoch as people write it: `t3`, `2.n1`. */
  epochText(epoch: number): string;
  /** Null when this node has no part in the table. */
  row(state: unknown): PanelRow | null;
}
