/** What `schism run` says about its seed. */
import { flagsText, folderOf, scenarioFlags, searchedFailure } from '../../pipeline/index.ts';
import { noteText } from '../../support/io/index.ts';
import { isInnerSeed } from '../../trace/index.ts';
import { quoted, table, type Session } from '../terminal/index.ts';
import type { RunFlags } from './flags.ts';
import type { Plan, RunReport } from './run-one.ts';

/** Whether a saved scenario or a regression file supplies a seed that is of no use without it. */
function hasSavedSeed({ seed, open, regressionFile }: Plan): boolean {
  return regressionFile !== undefined || (isInnerSeed(seed) && seed === open.scenario.seed);
}

export function seedLabel(plan: Plan): string {
  return hasSavedSeed(plan) ? 'the saved seed' : `seed ${plan.seed}`;
}

/** The command that repeats a failing run, or one without a trace. It needs no saved file. */
export function reproduceRows(
  { plan, outcome }: RunReport,
  flags: RunFlags,
  { call }: Session,
): (readonly [string, string])[] {
  const { trace, file, seed, regressionFile, place } = plan;
  if (file === '-' || (outcome !== 'failed' && trace !== null)) return [];
  const source =
    regressionFile === undefined
      ? { seed: !hasSavedSeed(plan) && seed }
      : { seed: place.owner?.seed, regressions: flags.regressions };
  const more = flagsText(source) + scenarioFlags(flags) + (flags.trace ? '' : ' --no-trace');
  return [[outcome === 'failed' ? 'Reproduce' : 'Repeat', `${call} ${quoted(file)}${more}`]];
}

/** Users try the seed of a search with `run`, and would take its pass for a fix. */
export function noteSearchedFailure({ plan }: RunReport, session: Session): void {
  const { file, seed, place } = plan;
  const trace = searchedFailure(file, seed, folderOf(place)) ?? searchedFailure(file, seed, 'out');
  if (trace === null) return;
  const text = `A search with seed ${seed} has saved a failure. This run does not repeat it.`;
  const replay = `${session.call} replay ${quoted(trace)}`;
  session.io.note(`\n${noteText(text, session)}${table([['Replay it', replay]])}`);
}
