/** The result of a run as JSON. */
import { markWrongStep, storyJson, storyLines } from '../../report/index.ts';
import { coveredBy, tallyRun } from '../../evidence/index.ts';
import { messagesOf } from '../../reasons/index.ts';
import type { RunReport } from './run-one.ts';
import { idleIn } from './verdicts.ts';

/** docs/generated/json.md is made from the inferred type of the result. */
export function jsonOf(report: RunReport) {
  const { plan, run, outcome, verdict, prepared, storyData, firstWrongStep } = report;
  const { violation } = run;
  const idle = idleIn(run);
  return {
    scenario: plan.file,
    /** `unusable`: a step of the schedule cannot be performed. */
    outcome,
    verdict: outcome === 'unusable' ? null : verdict,
    seed: plan.seed,
    events: run.events,
    virtualMs: run.virtualUs / 1000,
    hash: run.hash,
    trace: plan.trace?.path ?? null,
    /** If the trace has only the beginning of a long pass: its events. `--out` keeps all. */
    storedEvents: report.storedEvents ?? null,
    invariants: run.verdicts.map((one) => ({
      id: one.id,
      outcome: one.outcome,
      ...(idle.includes(one) && {
        /** It holds only because it had nothing to check; otherwise absent. */
        isVacuous: true as const,
      }),
    })),
    covered: coveredBy(tallyRun(prepared, run.world)),
    doubts: messagesOf(verdict.reasons),
    story: violation && storyJson(storyLines(markWrongStep(storyData, firstWrongStep))),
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
