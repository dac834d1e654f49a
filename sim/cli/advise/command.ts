/** `schism advise`: prints a recommendation for a context, and optionally simulates it. */
import { advise, loadContext, outputOf, type Advice } from '../../advisor/index.ts';
import {
  mutantProblems,
  reportPage,
  reportSvg,
  simulationSteps,
  verdictOf,
  type AdviceSimulation,
  type SimulationOptions,
} from '../../frontends/advice/index.ts';
import { nextTurn } from '../../support/io/index.ts';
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
import { simulationJson } from './simulation-json.ts';
import { simulationText } from './simulation-text.ts';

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
  if (loaded.others)
    io.note(`warning: the advice does not depend on ${loaded.others.join(', ')}\n`);
  const advice = advise(loaded.context);
  const problems = mutantProblems(advice, options.mutants);
  if (problems.length > 0) throw new InputError([], problems);
  if (flags.json !== true) io.print(adviceText(file, advice, session));
  const simulation =
    flags.simulate === true ? await simulateWithProgress(advice, options, session) : null;
  if (simulation === 'interrupted') {
    const more = { rehearsal: { outcome: 'interrupted' } };
    // JSON form: After an interruption
    if (flags.json === true) io.print(`${JSON.stringify({ ...outputOf(advice), ...more })}\n`);
    return ExitCode.interrupted;
  }
  if (flags.report !== undefined) report(flags.report, file, advice, simulation);
  if (flags.json === true) {
    const more = simulation === null ? {} : { rehearsal: simulationJson(simulation) };
    // JSON form: The advice
    io.print(`${JSON.stringify({ ...outputOf(advice), ...more })}\n`);
  } else if (simulation !== null) io.print(`\n${simulationText(simulation, session)}`);
  return simulation === null ? ExitCode.ok : codes[verdictOf(simulation)];
}

/** Validates the flags. Throws one UsageError that lists all problems. */
function checked(flags: AdviseFlags): Required<SimulationOptions> {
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
function checkReport({ report: path, simulate: isSimulated }: AdviseFlags): void {
  if (path === undefined || /\.html?$/i.test(path)) return;
  if (!isPicture(path)) {
    throw new UsageError(`--report ${path}: expected a name that ends in .html or .svg`);
  }
  if (isSimulated === true) return;
  throw new UsageError(
    `--report ${path}: an .svg report shows the results of a simulation; add --simulate`,
  );
}

function isPicture(path: string): boolean {
  return /\.svg$/i.test(path);
}

function report(
  path: string,
  file: string,
  advice: Advice,
  simulation: AdviceSimulation | null,
): void {
  if (!isPicture(path)) writeWhole(path, 'page', reportPage(advice, simulation), [file]);
  else if (simulation !== null) writeWhole(path, 'picture', reportSvg(simulation), [file]);
}

const codes = {
  passed: ExitCode.ok,
  failed: ExitCode.violated,
  inconclusive: ExitCode.inconclusive,
} as const;

/** Runs the simulation, with a progress line on a terminal. */
async function simulateWithProgress(
  advice: Advice,
  options: SimulationOptions,
  { io }: Session,
): Promise<AdviceSimulation | 'interrupted'> {
  const interruption = new Interruption(
    io,
    'the recommendation is complete, but was not simulated',
  );
  const line = new LiveLine(io);
  const simulation = simulationSteps(advice, options);
  let step = simulation.next();
  while (step.done !== true) {
    const { done, of } = step.value;
    line.show(() => `simulating: run ${done + 1} of ${of}`);
    // Node delivers signals only between ticks of the event loop.
    await nextTurn();
    if (interruption.isOn) break;
    step = simulation.next();
  }
  line.clear();
  interruption.ignore();
  return step.done === true ? step.value : 'interrupted';
}
