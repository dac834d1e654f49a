/** Timed runs under faults that are drawn from successive seeds, until a rule is broken. */
import type { ProgramState } from '../programs/index.ts';
import type { Subject } from '../run/index.ts';
import { runScenario, type ScenarioRun } from '../trace/index.ts';
import { drawPlan, type Allowed, type Plan } from './faults.ts';
import { shrinkPlan, type Shrunk } from './shrink-plan.ts';

export interface Hunt extends Allowed {
  readonly subjectOf: (plan: Plan) => Subject;
  readonly consistency: string;
  readonly runs: number;
  readonly seed: number;
  /** None of the time is kept for shrinking: a long story is worth more than none. */
  readonly isLate: () => boolean;
}

export interface Hunted {
  /** How many were played to their end. */
  readonly runs: number;
  /** Why runs that broke nothing have shown nothing; null: they have. */
  readonly doubt: string | null;
  /** Null when nothing was found. */
  readonly found: Quarry | null;
}

export interface Quarry extends Shrunk {
  readonly subject: Subject;
  readonly seed: string;
  /** How many faults its run had before it was shrunk. */
  readonly before: number;
}

export async function hunt(order: Hunt): Promise<Hunted> {
  const { subjectOf, isLate } = order;
  let runs = 0;
  let doubt: string | null = null;
  // A test that has run nothing says nothing: the first run is played to its end.
  const isOver = () => runs > 0 && isLate();
  while (runs < order.runs && !isOver()) {
    const seed = order.seed + runs;
    const plan = drawPlan(order, seed);
    const run = play(subjectOf(plan), seed, isOver);
    if (run.reason === 'interrupted') break;
    runs++;
    if (run.violation !== null) {
      const again = (other: Plan) => play(subjectOf(other), seed, isLate).violation;
      const shrunk = shrinkPlan(plan, run.violation, again, isLate);
      const about = { subject: subjectOf(shrunk.plan), seed: String(seed) };
      return { runs, doubt: null, found: { ...shrunk, ...about, before: plan.drafts.length } };
    }
    if (runs === 1 || doubt !== null) doubt = doubtOf(run, order.consistency);
    // Runners want to be heard between two runs.
    await new Promise((resume) => setImmediate(resume));
  }
  return { runs, doubt, found: null };
}

function doubtOf({ reason, events, world }: ScenarioRun, consistency: string): string | null {
  if (reason === 'events') {
    return `a run is cut short after ${events} events; give it a shorter duration`;
  }
  const isClient = world.nodes.some(
    ({ state }) => ((state as ProgramState | null)?.operations.version ?? 0) > 0,
  );
  if (isClient && world.unjudged.includes(`programs/${consistency}`)) {
    return (
      `no run recorded operations that can be judged as ${consistency}; ` +
      'are the names of hosts right, and are both writes and reads answered?'
    );
  }
  const open = world.unjudged.find((id) => id.startsWith('eventually/'));
  if (open === undefined) return null;
  return `${open} never came true, and had less than a second for it; give runs a longer duration`;
}

function play(subject: Subject, seed: number, interrupted: () => boolean): ScenarioRun {
  return runScenario(subject.prepare(String(seed)), { interrupted });
}
