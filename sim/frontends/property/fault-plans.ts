/** A fast-check arbitrary for fault plans, in the format of a scenario's `faults`. */
import * as fc from 'fast-check';
import { drawDrafts, entriesOf, isOnLinks, withinLimits } from '../../faults/index.ts';
import type { FaultDraft, FaultName } from '../../faults/index.ts';
import { writeEntry, writeYaml, type ScenarioInput } from '../../scenario/index.ts';
import { fewer } from '../../search/shrink/index.ts';
import { Drafted, smaller } from './drafted.ts';
import { warnOfUnknown } from './options.ts';

/** The `faults` of a scenario. fast-check prints it as YAML. */
export type FaultPlan = NonNullable<ScenarioInput['faults']>;

export interface FaultPlansOptions {
  /** The number of nodes, named n1, n2, …. Default 3. */
  readonly nodes?: number;
  /** All faults start within this many milliseconds. Default 5,000. */
  readonly withinMs?: number;
  /** The maximum number of faults. Default 4. */
  readonly most?: number;
  /**
   * Any kinds but `destroy`, `wipe`, `stall`, `one-sided-break`, `error-reply` and `corrupt`.
   * Default `planKinds`.
   */
  readonly kinds?: readonly Exclude<
    FaultName,
    'destroy' | 'wipe' | 'stall' | 'one-sided-break' | 'error-reply' | 'corrupt'
  >[];
}

export const FAULT_OPTIONS = ['withinMs', 'most', 'kinds'];

export const planKinds = ['partition', 'one-way', 'crash', 'pause', 'loss', 'delay'] as const;
export type PlanKind = (typeof planKinds)[number];

/** Generates fault plans. Shrinks by removing faults, then by making them shorter and earlier. */
export function faultPlans(options: FaultPlansOptions = {}): fc.Arbitrary<FaultPlan> {
  warnOfUnknown('faultPlans', options, ['nodes', ...FAULT_OPTIONS]);
  const { nodes = 3 } = options;
  return new Drafted<readonly FaultDraft[], FaultPlan>({
    draw: (mrng) => drawFaults(mrng, options),
    make: (drafts) => readable(planOf(drafts, nodes)),
    simpler: function* (drafts) {
      yield* fewer(drafts);
      yield* sooner(drafts);
    },
  });
}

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
function readable(plan: FaultPlan): FaultPlan {
  const toText = () => (plan.length === 0 ? 'faults: []' : writeYaml({ faults: plan }).trimEnd());
  return Object.defineProperty(plan, fc.toStringMethod, { value: toText });
}
