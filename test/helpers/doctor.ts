/** Runs a single check of `schism doctor`, without the runs that the others need. */
import { Cause, causeOf } from '../../sim/frontends/advice/doctor/cause.ts';
import { clocks } from '../../sim/frontends/advice/doctor/clocks.ts';
import { fencing } from '../../sim/frontends/advice/doctor/fencing.ts';
import type { Finding } from '../../sim/frontends/advice/doctor/finding.ts';
import { idempotency } from '../../sim/frontends/advice/doctor/idempotency.ts';
import { partition } from '../../sim/frontends/advice/doctor/partition.ts';
import { VariantRunner } from '../../sim/frontends/advice/doctor/variant-runner.ts';
import { quorum } from '../../sim/frontends/advice/doctor/quorum.ts';
import { recovery } from '../../sim/frontends/advice/doctor/recovery.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { loadScenario, type Scenario } from '../../sim/scenario/index.ts';

const questions = { quorum, clocks, partition, fencing, idempotency, recovery, cause: causeOf };

/** The scenario of a text that has no mistakes. */
export function scenarioOf(text: string): Scenario {
  const loaded = loadScenario(text, { file: 'scenario.yaml', catalogue });
  if (!loaded.ok) throw new Error(loaded.problems.map(({ message }) => message).join('\n'));
  return loaded.scenario;
}

/** The same seed as `schism doctor` takes. */
export function ask(question: Finding['name'], scenario: Scenario, known = catalogue): Finding {
  const runner = new VariantRunner(scenario, known, String(scenario.seed ?? 1));
  return questions[question](runner, new Cause(runner));
}
