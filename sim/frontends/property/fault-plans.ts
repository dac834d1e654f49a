/** Draws and shrinks the `faults` of a generated scenario. */
import type * as fc from 'fast-check';
import { drawDrafts, entriesOf, isOnLinks, withinLimits } from '../../faults/index.ts';
import type { FaultDraft, FaultName } from '../../faults/index.ts';
import { writeEntry, type ScenarioInput } from '../../scenario/index.ts';
import { smaller } from './drafted.ts';

type FaultPlan = NonNullable<ScenarioInput['faults']>;

/** The faults that `scenarios` generates. */
export interface FaultPlansOptions {
  /** All faults start within this many milliseconds. Default 5,000. */
  readonly withinMs?: number;
  /** The maximum number of faults. Default 4. */
  readonly most?: number;
  /**
   * Any kinds but `destroy`, `wipe`, `stall`, `one-sided-break`, `error-reply` and `corrupt`.
   * Default: `partition`, `one-way`, `crash`, `pause`, `loss` and `delay`.
   */
  readonly kinds?: readonly Exclude<
    FaultName,
    'destroy' | 'wipe' | 'stall' | 'one-sided-break' | 'error-reply' | 'corrupt'
  >[];
}

export const FAULT_OPTIONS = ['withinMs', 'most', 'kinds'];

const planKinds = ['partition', 'one-way', 'crash', 'pause', 'loss', 'delay'] as const;

export function drawFaults(mrng: fc.Random, options: FaultPlansOptions): FaultDraft[] {
  const { withinMs = 5000, most = 4, kinds = planKinds } = options;
  return drawDrafts(kinds, mrng.nextInt(0, most), withinMs, (bound) => mrng.nextInt(0, bound - 1));
}

/** Variants in which one fault is shorter or earlier. */
export function* sooner(drafts: readonly FaultDraft[]): Generator<readonly FaultDraft[]> {
  for (const [i, draft] of drafts.entries()) {
    for (const ms of smaller(draft.forUs / 1000, 1))
      yield drafts.with(i, { ...draft, forUs: ms * 1000 });
    for (const ms of smaller(draft.atUs / 1000, 0))
      yield drafts.with(i, { ...draft, atUs: ms * 1000 });
  }
}

/**
 * The plan for a cluster of `count` nodes. A single node has no links, so its link faults become
 * crashes.
 */
export function planOf(drafts: readonly FaultDraft[], count: number): FaultPlan {
  const nodes = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  const entries = drafts.flatMap((draft) => {
    const kind = count === 1 && isOnLinks(draft.kind) ? 'crash' : draft.kind;
    return entriesOf({ ...draft, kind }, nodes, nodes);
  });
  return withinLimits(entries).map(({ fault, atUs, forUs }) => {
    const entry = writeEntry(fault, atUs) as Record<string, unknown>;
    // Properties may read these values, so keep the format: times in milliseconds, and a single
    // node as a string.
    const when = { at: `${atUs / 1000}ms`, ...(forUs && { for: `${forUs / 1000}ms` }) };
    const value = entry[fault.kind];
    const isOneNode = Array.isArray(value) && value.length === 1;
    return { ...when, [fault.kind]: isOneNode ? (value[0] as unknown) : value };
  });
}

/** Makes fast-check print the plan as YAML. */
