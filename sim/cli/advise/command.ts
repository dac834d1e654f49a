/** `schism advise`: prints a recommendation for a context, and optionally simulates it. */
import { setImmediate } from 'node:timers/promises';
import {
  advise,
  loadContext,
  mutantProblems,
  outputOf,
  rehearsing,
  reportPage,
  reportSvg,
  verdictOf,
  type Advice,
  type Rehearsal,
  type RehearsalOptions,
} from '../../advisor/index.ts';
import type { AdviseFlags } from './flags.ts';
import { adviceText } from './text.ts';
import {
  attempts,
  decodeText,
  ExitCode,
  Interruption,
  LiveLine,
  parseSeed,
  readBytes,
  UsageError,
  writeWhole,
  type Session,
} from '../terminal/index.ts';
import { InputError, wholeNumber } from '../input/index.ts';
import { rehearsalJson } from './simulation-json.ts';
import { rehearsalText } from './simulation-text.ts';

export async function adviseCommand(
  file: string,
  flags: AdviseFlags,
  session: Session,
): Promise<ExitCode> {
  const { io } = session;
  const options = checked(flags);
  const text = decodeText(readBytes(file, io, '.yaml'));
  const loaded = loadContext(text, file);
  if (!loaded.ok) throw new InputError(loaded.problems);
  const advice = advise(loaded.context);
  const problems = mutantProblems(advice, options.mutants);
  if (problems.length > 0) throw new InputError([], problems);
  if (flags.json !== true) io.print(adviceText(file, advice, session));
  const rehearsal = flags.simulate === true ? await rehearsed(advice, options, session) : null;
  if (rehearsal === 'interrupted') {
    const more = { rehearsal: { outcome: 'interrupted' } };
    if (flags.json === true) io.print(`${JSON.stringify({ ...outputOf(advice), ...more })}\n`);
    return ExitCode.interrupted;
  }
  if (flags.report !== undefined) report(flags.report, file, advice, rehearsal);
  if (flags.json === true) {
    const more = rehearsal === null ? {} : { rehearsal: rehearsalJson(rehearsal) };
    io.print(`${JSON.stringify({ ...outputOf(advice), ...more })}\n`);
  } else if (rehearsal !== null) io.print(`\n${rehearsalText(rehearsal, session)}`);
  return rehearsal === null ? ExitCode.ok : codes[verdictOf(rehearsal)];
}

/** Validates the flags. Throws one UsageError that lists all problems. */
function checked(flags: AdviseFlags): Required<RehearsalOptions> {
  const problems: string[] = [];
  const attempt = attempts(problems);
  const seed = attempt(() => parseSeed(flags.seed ?? '1'));
  const runs = attempt(() => wholeNumber('--runs', flags.runs, 1000));
  const mutants = flags.mutants?.split(',').map((id) => id.trim()) ?? [];
  if (mutants.length > 0 && flags.simulate !== true) {
    problems.push('--mutants: applies only to a simulation; add --simulate');
  }
  attempt(() => checkReport(flags));
  if (seed === null || runs === null || problems.length > 0) {
    throw new UsageError(problems.join('\n'));
  }
  return { seed, runs, mutants };
}

/** Rejects a --report whose file extension does not fit the other flags. */
function checkReport({ report: path, simulate: isRehearsed }: AdviseFlags): void {
  if (path === undefined || /\.html?$/i.test(path)) return;
  if (!isPicture(path)) {
    throw new UsageError(`--report ${path}: expected a name that ends in .html or .svg`);
  }
  if (isRehearsed === true) return;
  throw new UsageError(
    `--report ${path}: an .svg report shows the results of a simulation; add --simulate`,
  );
}

function isPicture(path: string): boolean {
  return /\.svg$/i.test(path);
}

function report(path: string, file: string, advice: Advice, rehearsal: Rehearsal | null): void {
  if (!isPicture(path)) writeWhole(path, reportPage(advice, rehearsal), [file]);
  else if (rehearsal !== null) writeWhole(path, reportSvg(rehearsal), [file]);
}

const codes = {
  passed: ExitCode.ok,
  failed: ExitCode.violated,
  inconclusive: ExitCode.inconclusive,
} as const;

/** Runs the simulation, with a progress line on a terminal. */
async function rehearsed(
  advice: Advice,
  options: RehearsalOptions,
  { io }: Session,
): Promise<Rehearsal | 'interrupted'> {
  const interruption = new Interruption(
    io,
    'the recommendation is complete, but was not simulated',
  );
  const line = new LiveLine(io, false);
  const rehearsal = rehearsing(advice, options);
  let step = rehearsal.next();
  while (step.done !== true) {
    const { done, of } = step.value;
    line.show(() => `simulating: run ${done + 1} of ${of}`);
    // Node delivers signals only between ticks of the event loop.
    await setImmediate();
    if (interruption.isOn) break;
    step = rehearsal.next();
  }
  line.clear();
  interruption.ignore();
  return step.done === true ? step.value : 'interrupted';
}
