/** A node's status, role and epoch, as its protocol's panel reads them from its state. */
import { isMapping, type Panel } from '../../../engine/index.ts';
import type { TracedNode } from '../../../trace/index.ts';

export interface Projection {
  readonly status: TracedNode['status'];
  /** The node's role, or '' if its state has none. */
  readonly role: string;
  /** The node's term, view or ballot, or -1 if its state has none. */
  readonly epoch: number;
  readonly leads: boolean;
}

export function projectionOf(panel: Panel, { status, state }: TracedNode): Projection {
  if (!isMapping(state)) return { status, role: '', epoch: -1, leads: false };
  return { status, ...panel.lead(state) };
}

/** The value at a path of a state, or undefined if the path does not exist. */
export function valueAt(value: unknown, path: readonly (string | number)[]): unknown {
  let at = value;
  for (const step of path) {
    if (typeof at !== 'object' || at === null || !Object.hasOwn(at, step)) return undefined;
    at = (at as Readonly<Record<string | number, unknown>>)[step];
  }
  return at;
}
