/** Runs one scenario once, recording its story and trace. The run can be interrupted. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { EndlessError, setAside, type World } from '../../engine/index.ts';
import { wantsViolation } from '../../evidence/index.ts';
import { rememberRun } from '../../load/registry/index.ts';
import { discard, maskSecrets, nextTurn } from '../../support/io/index.ts';
import { LogWriter, Meter, Metrics, type RunFigures } from '../../trace/metrics/index.ts';
import {
  addLogToError,
  hidingSecrets,
  keepTrace,
  runVerdict,
  spare,
  stampOf,
  withLog,
  type Place,
  type Verdict,
} from '../../pipeline/index.ts';
import { confirmedNeeds } from '../../shrink/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { filesNamedIn, PROGRAMS, type Prepared } from '../../scenario/index.ts';
import { addingSavedBy, joinParts, reopen, runInSlices, runScenario } from '../../trace/index.ts';
import type { RunObserver, ScenarioRun, Sink, Trace } from '../../trace/index.ts';
import { keep, RunError, TextOutput, UsageError, writeBytes } from '../terminal/index.ts';
import type { Output, Session } from '../terminal/index.ts';
import { playingAgain, storyFor, type WrongStep } from '../../report/index.ts';
import type { StoryData } from '../../report/story/index.ts';
import { onDisk } from '../input/index.ts';
import { Progress } from './progress.ts';
import { RunFiles } from './run-files.ts';
import type { RunFlags } from './flags.ts';
import { packageVersion } from '../../support/package/index.ts';
import { printable } from '../../support/values/index.ts';

export interface Plan {
  readonly file: string;
  readonly open: Subject;
  readonly seed: string;
  /** The regression file that has supplied the scenario and the seed. */
  readonly regressionFile?: string | undefined;
  readonly place: Place;
  /** Null with --no-trace. Its path is final only in the plan of a report. */
  readonly trace: Output | null;
  readonly log: Output | null;
  readonly metrics: Output | null;
}

export interface RunReport {
  readonly plan: Plan;
  readonly prepared: Prepared;
  readonly run: ScenarioRun;
  readonly verdict: Verdict;
  /** `unusable` means that a step of the schedule cannot be performed. */
  readonly outcome: Verdict['outcome'] | 'unusable';
  readonly storyData: StoryData;
  /** Set if the scenario has clients. */
  readonly figures?: RunFigures | undefined;
  /** Wall-clock time. */
  readonly seconds: number;
  /** Set only if the report needs it: for a violation, or with -v. */
  readonly trace: Trace | null;
  /** Set if the trace is abridged. */
  readonly storedEvents?: number | undefined;
  readonly firstWrongStep?: WrongStep;
  /** The violation is an early warning, and the rest of the run showed no harm. */
  readonly hasGoneOn?: boolean;
}

/** The number of events between two checks for signals and progress. */
export const SLICE = 1024;

/** From this many nodes on, comparing states after each event costs several times the run. */
const LARGE_CLUSTER = 100;

const NOT_REPEATED =
  'no trace is saved: the run went differently when it was repeated to record it, so the code is ' +
  'not deterministic; with --out, a run is recorded at once\n';

const violatedIn = ({ violation }: ScenarioRun): string | undefined => violation?.invariant;

/** The caller must pass the report to `keepRun` or `discardRun`. */
export async function runOne(
  plan: Plan,
  flags: RunFlags,
  session: Session,
  interrupted: () => boolean,
): Promise<RunReport> {
  const { io } = session;
  const { seed, open, file } = plan;
  const files = new RunFiles(plan);
  const prepared = open.prepare(seed);
  prepared.world.checkSize?.();
  const about = { engine: packageVersion(), file, text: open.text, mutants: open.scenario.mutants };
  const memory: Uint8Array[] = [];
  const sink = sinkOf(plan, files, flags.verbose > 0 ? memory : null);
  const playAgain = playingAgain(open.text, prepared, () => open.prepare(seed));
  const story = storyFor(open, playAgain);
  let world: World | null = null;
  const witness = { begin: (made: World) => void (world = made), afterEvent() {} };
  const reports = reportsOf(plan, files);
  const meter = prepared.world.clients === null ? null : new Meter();
  const observers = [witness, story, ...(meter ? [meter] : []), ...reports.observers];
  const progress = new Progress(io, prepared.limits.untilUs);
  const states = flags.verbose > 0 || needsStates(open);
  const isAbridged = mayAbridge(plan, prepared, flags);
  let storedEvents: number | undefined;
  let isRepeatable = true;
  const onFull = (events: number) => {
    progress.clear();
    io.note(
      `the trace has reached its size limit and leaves out all events from ${events} on; ` +
        'the run and its checks continue\n',
    );
  };
  const abridged = { isAbridged, onFull: (events: number) => void (storedEvents = events) };
  const options = {
    observers,
    interrupted,
    ...(sink && { record: { about, sink, states, ...(isAbridged ? abridged : { onFull }) } }),
  };
  try {
    const began = io.clock();
    const run = await drain(runInSlices(prepared, options, SLICE), progress);
    if (run.violation !== null || run.script !== null) await recordWhole(run);
    if (storedEvents !== undefined) rememberRun(open.text, basename(file));
    reports.end();
    files.complete('log', keep);
    files.complete('metrics', keep);
    let trace = files.get('trace');
    const needsTrace = (run.violation !== null && isRepeatable) || flags.verbose > 0;
    // A trace that went to a pipe cannot be read back.
    const draft = trace && isOnDisk(trace) ? trace.draft : null;
    const read = () => reopen(draft ? (onDisk(draft) ?? readFileSync(draft)) : again());
    const opened = needsTrace ? read() : null;
    progress.clear();
    if (trace && !staysDraft(trace, run))
      trace = files.complete('trace', (output) => keepTrace(output, plan.place, session));
    files.report(run.violation !== null, session);
    // The report takes the violation from the trace, and this one ends before it.
    if (opened?.footer?.omitted && run.violation) io.note(`${printable(run.violation.message)}\n`);
    const needs =
      opened === null ? [] : await confirmedNeeds(open, run.violation, opened, interrupted);
    const verdict = runVerdict(run, prepared, { trace: trace?.path ?? null, needs });
    const outcome = run.script === null ? verdict.outcome : 'unusable';
    const storyData = story.finish();
    const seconds = (io.clock() - began) / 1000;
    return {
      plan: { ...plan, trace, log: files.get('log'), metrics: files.get('metrics') },
      prepared,
      run,
      verdict,
      outcome,
      storyData,
      figures: meter?.figures(),
      seconds,
      trace: opened,
      storedEvents,
    };
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const hasTrace = error instanceof EndlessError && world !== null;
    if (hasTrace) await recordWhole(null);
    const trace = files.get('trace');
    const saved = hasTrace && trace ? keepTrace(trace, spare(plan.place), session).path : null;
    if (saved !== null) io.note(`trace: ${saved}\n`);
    const index = (world as World | null)?.eventIndex ?? -1;
    const stop = new RunError(error, `${file}, seed ${seed}, event ${index}`, {
      seed,
      ...(saved !== null && { trace: saved }),
    });
    const place = saved === null ? plan.place : { name: '', out: saved };
    if (isOnDisk(trace)) addLogToError(stop, { subject: open, seed }, place, session);
    throw stop;
  } finally {
    progress.clear();
  }

  /**
   * Replaces an abridged trace, by playing its run again. That run is known to end, so it is not
   * interrupted. `first` is null if it has ended at a limit.
   */
  async function recordWhole(first: ScenarioRun | null): Promise<void> {
    if (storedEvents === undefined || sink === null) return;
    storedEvents = undefined;
    files.restart('trace');
    const told = { afterEvent() {}, storyToSave: () => story.storyToSave() };
    const whole = { observers: [told], record: { about, sink, states, onFull } };
    try {
      const again = await drain(runInSlices(open.prepare(seed), whole, SLICE), progress);
      if (again.hash === first?.hash && violatedIn(again) === violatedIn(first)) return;
    } catch (error) {
      if (first === null && error instanceof EndlessError) return;
      setAside(error);
    }
    // The trace would show another run than the report.
    files.drop('trace');
    isRepeatable = false;
    progress.clear();
    io.note(NOT_REPEATED);
  }

  /** Recreates a trace that was not saved. Runs are deterministic, so it is the same run. */
  function again(): Uint8Array {
    const keep = (part: Uint8Array) => void memory.push(part);
    if (memory.length === 0)
      runScenario(open.prepare(seed), { record: { about, sink: keep, states } });
    return joinParts(memory);
  }
}

/** A trace that the user has not asked for needs only the beginning of a run that passes. */
function mayAbridge({ trace, open }: Plan, { expectation }: Prepared, flags: RunFlags): boolean {
  if (flags.out !== undefined || flags.verbose > 0 || !isOnDisk(trace)) return false;
  // Programs are slow to repeat, and may read their host.
  return open.scenario.protocol !== PROGRAMS && !wantsViolation(expectation);
}

/** A longer run may follow one without a violation, which must replace no failure until then. */
function staysDraft(trace: Output, { violation, reason }: ScenarioRun): boolean {
  return isOnDisk(trace) && (violation === null || reason === 'interrupted');
}

/** Completes the files of the run that has the verdict. */
export async function keepRun(
  report: RunReport,
  session: Session,
  isCut: boolean,
): Promise<RunReport> {
  const { plan, run } = report;
  if (plan.trace === null || !isOnDisk(plan.trace)) return report;
  const wanted = isCut || run.reason === 'interrupted' ? spare(plan.place) : plan.place;
  const trace = staysDraft(plan.trace, run) ? keepTrace(plan.trace, wanted, session) : plan.trace;
  const logged = { subject: plan.open, seed: plan.seed };
  const verdict = await withLog(report.verdict, logged, { name: '', out: trace.path }, session);
  return { ...report, plan: { ...plan, trace }, verdict };
}

export function discardRun({ plan: { trace }, run }: RunReport): void {
  if (trace !== null && staysDraft(trace, run)) discard(trace);
}

/** False for a pipe or a device. */
export function isOnDisk(output: Output | null): boolean {
  return output !== null && output.draft !== output.place;
}

/** The viewer computes missing states from the seed, but it does not run a user's code for that. */
function needsStates({ scenario, text }: Subject): boolean {
  if (scenario.protocol === PROGRAMS || scenario.cluster_config.nodes < LARGE_CLUSTER) return true;
  return filesNamedIn(text).length > 0;
}

/** The observers for --log and --metrics. */
function reportsOf(
  { log, metrics }: Plan,
  files: RunFiles,
): { observers: RunObserver[]; end: () => void } {
  const lines = log === null ? null : new TextOutput(log);
  const watch = metrics === null ? null : new Metrics();
  const writer =
    lines === null
      ? null
      : new LogWriter((line) => files.write('log', () => lines.write(maskSecrets(line))));
  return {
    observers: [writer, watch].filter((one) => one !== null),
    end() {
      files.write('log', () => lines?.end());
      files.write('metrics', (output) => writeBytes(output, Buffer.from(watch?.text() ?? '')));
    },
  };
}

async function drain(
  slices: Generator<World, ScenarioRun, void>,
  progress: Progress,
): Promise<ScenarioRun> {
  for (;;) {
    const { done, value } = slices.next();
    if (done === true) return value;
    progress.show(value);
    // Node delivers signals only between ticks of the event loop.
    await nextTurn();
  }
}

function sinkOf({ trace, place }: Plan, files: RunFiles, memory: Uint8Array[] | null): Sink | null {
  const write: Sink = (part) => files.write('trace', (output) => writeBytes(output, part));
  if (trace !== null) return addingSavedBy(hidingSecrets(write), stampOf(place));
  return memory === null ? null : (part) => void memory.push(part);
}
