/**
 * How the viewer shows a protocol's nodes: a table with one row per node. A protocol may export a
 * `panel`. Without one, its state is shown as a tree. Types only.
 */
import type { Observation } from './protocol.ts';

/** One node's knowledge of one item, such as a log entry. */
export interface PanelCell {
  /** Its column: a position if columns are ordered (gaps are then shown), otherwise a name. */
  readonly at: number | string;
  /** The term, ballot or view in which it was created. It is shown, and sets the colour. */
  readonly epoch?: number;
  readonly text: string;
  /** The name of its request, such as `c1/3`. It is shown if a rival has the same text. */
  readonly request?: string | undefined;
  /** `open`: only received. `held`: the node would report it. `decided`: known to be decided. */
  readonly stage: 'open' | 'held' | 'decided';
  /** Cells of one column conflict if their contents differ. '' conflicts with nothing. */
  readonly content: string;
  /** Vote counts, such as `prepared 2/3`. */
  readonly counts?: readonly string[];
}

/** What a `Panel` shows for one node. */
export interface PanelRow {
  readonly cells: readonly PanelCell[];
  /** Positions up to here are collapsed, because a snapshot or checkpoint covers them. */
  readonly folded?: number;
  /** Named positions that the node tracks: `{ commit: 4, applied: 3 }`. */
  readonly marks?: Readonly<Record<string, number>>;
  /** What this node believes about other nodes: `{ n2: { match: 3, next: 4 } }`. */
  readonly others?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** While it stands for election: who backs it, and the word for that, such as `votes`. */
  readonly support?: { readonly word: string; readonly from: readonly string[] };
}

/**
 * A table of the nodes' states in the viewer. States are passed as a trace stores them: plain data,
 * with forkable values as `toPlain()`.
 */
export interface Panel {
  /** What a column is: `index`, `slot`, `transaction`. */
  readonly columns: string;
  /** One or two sentences: what the three stages mean here. */
  readonly legend: string;
  /** Replaces `legend` on the stage: `{ t2: 'term 2' }`. */
  readonly symbols?: Readonly<Record<string, string>>;
  /** The fields of the state that `lead` reads. Default: all. */
  readonly leadFields?: readonly string[];
  /** The node's role and epoch. An epoch of -1 is not shown. */
  lead(state: unknown): Pick<Observation, 'role' | 'epoch' | 'leads'>;
  /** Formats an epoch: `t3`, `2.n1`. */
  epochText(epoch: number): string;
  /** Null if this node has no row. */
  row(state: unknown): PanelRow | null;
}
