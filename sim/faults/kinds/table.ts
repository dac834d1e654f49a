/** The table of faults, with one row per kind, and lookups in it. */
import { assert, type FaultAction, type World } from '../../engine/index.ts';
import type { Fault, FaultKind } from '../fault.ts';
import { clockKinds } from './clocks.ts';
import { connectionKinds } from './connections.ts';
import { diskKinds } from './disks.ts';
import { errorReplyKinds } from './error-replies.ts';
import { extraKinds } from './extra.ts';
import { failpointKinds } from './failpoints.ts';
import { byzantineKinds } from './byzantine.ts';
import { linkKinds } from './links.ts';
import { nodeKinds } from './nodes.ts';
import { partitionKinds } from './partitions.ts';
import {
  asVerb,
  type Family,
  type NodesKind,
  type Row,
  type Rows,
  type WrittenStep,
} from './row.ts';
import { stepKinds } from './steps.ts';
import { admit, noteIfStranded } from '../within-bounds.ts';
import { targets, type Target } from '../targets.ts';
import { BEYOND_BOUNDS } from '../performed.ts';
import { endSpan } from '../spans.ts';

const end: Rows['end'] & { readonly form: null } = {
  title: 'ends one earlier fault',
  ends: null,
  family: null,
  appliesTo: 'node',
  form: null,
  write: ({ what }) => `heal ${familyOf(what)}`,
  perform(world, done) {
    const ending = rowOf(done.what)?.end;
    const span = ending?.spanOf?.(done.fault);
    if (span !== undefined && endSpan(world, span).length > 0)
      return { done: { ...done, skipped: 'an equal fault lasts longer' }, undo: null };
    ending?.perform(world, done.fault);
    return { done, undo: null };
  },
  text: ({ what, fault }) => rowOf(what)?.end?.text(fault) ?? null,
  endedBy: null,
};

/** In the order in which they are listed to users. A kind without a row does not compile. */
export const faultKinds = {
  ...partitionKinds,
  ...linkKinds,
  ...nodeKinds,
  ...connectionKinds,
  ...errorReplyKinds,
  ...clockKinds,
  ...diskKinds,
  ...failpointKinds,
  ...extraKinds,
  ...stepKinds,
  ...byzantineKinds,
  end,
} satisfies Rows;

/** A row receives only faults of its own kind, so the cast is safe. */
const rows = new Map<string, Row>(Object.entries(faultKinds as Rows));

/** Undefined for a kind that only a user's own `performFault` knows. */
export function rowOf(kind: string): Row | undefined {
  return rows.get(kind);
}

export function familyOf(kind: string): Family | null {
  return rowOf(kind)?.family ?? null;
}

export function targetOf(fault: Fault): Target {
  const { appliesTo } = rowOf(fault.kind) as Row;
  // A row receives only faults of its own kind.
  return targets[typeof appliesTo === 'string' ? appliesTo : appliesTo(fault as never)];
}

export function kindsWith(isMeant: (row: Row) => boolean): FaultKind[] {
  return [...rows].flatMap(([kind, row]) => (isMeant(row) ? [kind as FaultKind] : []));
}

export type WritableKind = {
  [K in FaultKind]: (typeof faultKinds)[K]['form'] extends null ? never : K;
}[FaultKind];

/** The keys of faults in a scenario. */
export const writableKinds = kindsWith(({ form }) => form !== null) as WritableKind[];

/** The kinds that a schedule writes as a verb followed by nodes. */
export const verbKinds = kindsWith(({ write }) => write === asVerb) as NodesKind[];

/**
 * Implements `WorldConfig.performFault`: performs a fault and returns what it did. If the action
 * has `forUs` and changed something, its end is scheduled that many microseconds later.
 */
export function performFault(world: World, action: FaultAction): FaultAction {
  const row = rowOf(action.kind);
  assert(row !== undefined, `${action.kind} is a kind of fault`);
  const isBounded = world.config.bounds !== undefined;
  if (isBounded && !admit(world, action as Fault)) return { ...action, skipped: BEYOND_BOUNDS };
  const { done, undo } = row.perform(world, action as Fault);
  if (isBounded) noteIfStranded(world);
  const { forUs } = action;
  if (typeof forUs === 'number' && undo !== null) world.scheduleFault(world.now + forUs, undo);
  return done;
}

/** Describes a performed fault, or returns null if it changed nothing. `nodes` is their number. */
export function faultText(done: FaultAction, nodes: number): string | null {
  const fault = done as Fault;
  return isMiss(done) ? null : (rowOf(fault.kind)?.text(fault, nodes) ?? null);
}

/** Whether a performed fault hit nothing, such as a crash of `{leader}` while no node leads. */
export function isMiss(done: FaultAction): boolean {
  const fault = done as Fault;
  return 'skipped' in done || ('nodes' in fault && fault.nodes.length === 0);
}

/** A fault as a schedule step. Steps have no `for` or `limit`, so these are omitted. */
export function writeFault(fault: Fault): WrittenStep {
  return (rowOf(fault.kind) as Row).write(fault);
}
