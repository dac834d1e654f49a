/** The result of a run as JSON. */
import { coveredBy, inconclusiveRunReasons, tallyRun } from '../../run/index.ts';
import type { RunReport } from './run-one.ts';

/** The format is documented in docs/commands.md. */
export function jsonOf({ plan, run, outcome, prepared }: RunReport): object {
  const { violation } = run;
  return {
    scenario: plan.file,
    outcome,
    seed: plan.seed,
    events: run.events,
    virtualMs: run.virtualUs / 1000,
    hash: run.hash,
    trace: plan.trace?.path ?? null,
    invariants: run.verdicts.map(({ id, outcome: verdict }) => ({ id, outcome: verdict })),
    covered: coveredBy(tallyRun(prepared, run.world)),
    doubts: inconclusiveRunReasons(run, prepared),
    violation:
      violation === null
        ? null
        : {
            invariant: violation.invariant,
            message: violation.message,
            event: violation.event,
            virtualMs: violation.at / 1000,
            node: violation.node,
            facts: violation.facts,
          },
  };
}
