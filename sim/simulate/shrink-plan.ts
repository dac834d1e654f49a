/** Fewer, earlier and shorter faults: what is left reads like a timeline that somebody wrote. */
import type { Violation } from '../engine/index.ts';
import { fewer } from '../property/index.ts';
import type { Draft, Plan } from './faults.ts';

export interface Shrunk {
  readonly plan: Plan;
  readonly violation: Violation;
  /** Nothing simpler is left to try; false: the time was over. */
  readonly isMinimal: boolean;
}

/** Simpler plans that break the same rule, the boldest first, as long as there is time. */
export function shrinkPlan(
  found: Plan,
  first: Violation,
  play: (plan: Plan) => Violation | null,
  isOver: () => boolean,
): Shrunk {
  // What has to come true in the end would fail in any run that is short enough.
  const needsEnd = /^eventually\/|^programs\/comes-back$/.test(first.invariant);
  let [plan, violation] = [needsEnd ? found : until(found, first.at / 1000 + SLACK_MS), first];
  let candidates = simpler(plan, needsEnd);
  while (!isOver()) {
    const { done, value } = candidates.next();
    if (done === true) return { plan, violation, isMinimal: true };
    const said = play(value);
    if (said?.invariant !== first.invariant) continue;
    [plan, violation] = [needsEnd ? value : until(value, said.at / 1000 + SLACK_MS), said];
    candidates = simpler(plan, needsEnd);
  }
  return { plan, violation, isMinimal: false };
}

/** With a fault less, the same may happen so much later. */
const SLACK_MS = 500;
/** Whether a fault does harm depends on what is under way: several early moments are tried. */
const EARLY_MS = [0, 50, 100, 200, 400, 800, 1600];

function until({ drafts, durationMs: beforeMs }: Plan, endMs: number): Plan {
  const durationMs = Math.min(beforeMs, Math.ceil(endMs));
  return { drafts: drafts.filter(({ atMs }) => atMs < durationMs), durationMs };
}

function* simpler(plan: Plan, needsEnd: boolean): Generator<Plan, void> {
  for (const drafts of simplerFaults(plan.drafts)) yield { ...plan, drafts };
  if (!needsEnd && plan.durationMs > SLACK_MS) yield until(plan, plan.durationMs / 2);
}

function* simplerFaults(drafts: readonly Draft[]): Generator<readonly Draft[]> {
  if (drafts.length === 0) return;
  yield* fewer(drafts);
  const firstMs = Math.min(...drafts.map(({ atMs }) => atMs));
  for (const toMs of EARLY_MS.filter((ms) => ms < firstMs)) {
    yield drafts.map((draft) => ({ ...draft, atMs: draft.atMs - firstMs + toMs }));
  }
  for (const [i, draft] of drafts.entries()) {
    for (const forMs of new Set([1, Math.ceil(draft.forMs / 2)])) {
      if (forMs < draft.forMs) yield drafts.with(i, { ...draft, forMs });
    }
  }
}
