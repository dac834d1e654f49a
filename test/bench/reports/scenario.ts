/** A pair whose test is a scenario, searched as `schism search` or `schism maelstrom test` does. */
import { plainStyle } from '../../../sim/support/io/index.ts';
import { failureIn, find, pastWarnings, save } from '../../../sim/pipeline/index.ts';
import { recordWholeRun, type Recording } from '../../../sim/play/play.ts';
import { minimize } from '../../../sim/shrink/minimize.ts';
import type { ShrunkFailure } from '../../../sim/shrink/stages.ts';
import type { Failure } from '../../../sim/play/run.ts';
import type { SearchTotals } from '../../../sim/pipeline/index.ts';
import { catalogue, catalogueFor } from '../../../sim/load/registry/index.ts';
import { causeText, shrinkText } from '../../../sim/report/index.ts';
import { openScenario, subjectOf, type Subject } from '../../../sim/load/run/index.ts';
import { editScenario, writeYaml, type Edit } from '../../../sim/scenario/index.ts';
import { runScenario } from '../../../sim/trace/index.ts';
import type { Failed } from './pair.ts';

const FILE = 'scenario.yaml';

interface Found {
  readonly shortest: ShrunkFailure | null;
  readonly run: number;
  /** The length of the run before it was shrunk. */
  readonly events: number;
}

interface Limit {
  readonly until: number;
  isOutOfTime(this: void): boolean;
}

/** Paths are relative to the working directory. The first run has `seed`. */
export async function failScenario(
  scenario: object,
  seed: number,
  seconds: number,
): Promise<Failed | null> {
  const opened = await openScenario(writeYaml(scenario), FILE, catalogue);
  if (!opened.ok) throw new Error(opened.problems.map(({ message }) => message).join('\n'));
  // The search of a user goes on to the harm, so that is the report to measure.
  const isPrograms = 'programs' in scenario || 'maelstrom' in scenario;
  const subject = (isPrograms ? pastWarnings(opened.open) : null) ?? opened.open;
  const limit = { until: 0, isOutOfTime: () => performance.now() > limit.until };
  // The search and the shrink get the same time each.
  const restart = () => void (limit.until = performance.now() + 1000 * seconds);
  restart();
  const how = subject.scenario.faults.length > 0 ? played : searched;
  const { shortest, run, events } = await how(subject, seed, limit, restart);
  if (shortest === null) return null;
  const style = plainStyle();
  const saved = save(shortest, subject, { name: 'raft', out: undefined }, style);
  return {
    report: causeText(saved, style) + shrinkText(saved, style),
    saved,
    subject: shortest.failure.subject,
    seed: seed + run,
    found: events,
    shrinkSeconds: seconds + (performance.now() - limit.until) / 1000,
  };
}

async function searched(
  subject: Subject,
  seed: number,
  limit: Limit,
  onSearched: () => void,
): Promise<Found> {
  const onProgress = ({ found }: SearchTotals): void => {
    if (found !== null) onSearched();
  };
  const { totals, shortest } = await find(
    { subject, seed: String(seed), hasConsecutiveSeeds: true },
    { runs: Number.MAX_SAFE_INTEGER, isOutOfTime: limit.isOutOfTime, shrink: limit, onProgress },
  );
  return { shortest, run: totals.found?.run ?? 0, events: totals.found?.steps.length ?? 0 };
}

/** A stored timeline saves a long search. It is shrunk as `schism shrink` shrinks its trace. */
async function played(
  subject: Subject,
  seed: number,
  limit: Limit,
  onSearched: () => void,
): Promise<Found> {
  for (let run = 0; !limit.isOutOfTime(); run++) {
    const runSeed = String(seed + run);
    const { violation, events } = runScenario(subject.prepare(runSeed));
    if (violation === null) continue;
    const failure = await failureIn((recordWholeRun(subject, runSeed) as Recording).trace);
    onSearched();
    const minimized = await minimize(failure as Failure, limit);
    return { shortest: { ...minimized, found: null, lengths: [] }, run, events };
  }
  return { shortest: null, run: 0, events: 0 };
}

/** Opens a scenario without the check for determinism, which costs several runs. */
export async function edited(text: string, edits: readonly Edit[]): Promise<Subject> {
  const changed = editScenario(text, edits);
  return subjectOf(changed, FILE, await catalogueFor(changed, FILE, catalogue));
}
