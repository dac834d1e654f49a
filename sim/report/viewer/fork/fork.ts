/**
 * "Fork from here": replays a run up to a step, applies edits, and continues with the same seed.
 */
import { World, type Violation } from '../../../engine/index.ts';
import { Draft, migrated, type Catalogue, type Prepared } from '../../../scenario/index.ts';
import {
  withChecksOf,
  beginLike,
  joinParts,
  Recorder,
  runScenario,
  stepsOf,
  verdictsOf,
} from '../../../trace/index.ts';
import { Branch } from './branch.ts';
import { knownDraws, prepareText, rewritten } from './engine.ts';
import type { ForkDone, ForkRequest, RunEnd, RunRequest } from './request.ts';
import type { WorkerAnswer, WorkerRequest } from './request.ts';
import type { ScriptNotes } from './script.ts';

/** Handles a request from the page. A server passes the catalogue of its programs. Never throws. */
export function answer(request: WorkerRequest, version: string, known?: Catalogue): WorkerAnswer {
  try {
    return request.type === 'run' ? rerun(request, version) : fork(request, version, known);
  } catch (error) {
    return failed(error instanceof Error ? error.message : String(error));
  }
}

/** Runs a scenario from its beginning. */
function rerun({ text, file, seed }: RunRequest, version: string): WorkerAnswer {
  const prepared = prepareText(text, file, seed);
  if (typeof prepared === 'string') return failed(prepared);
  const parts: Uint8Array[] = [];
  const about = { engine: version, file, text, mutants: prepared.scenario.mutants };
  const sink = (part: Uint8Array) => void parts.push(part);
  const run = runScenario(prepared, { record: { about, sink } });
  const { hash, events, violation, script } = run;
  const reason = script === null ? '' : `step ${script.step + 1} of the schedule: ${script.reason}`;
  // An edit may remove an event that the schedule waits for. Show the run up to that point.
  if (script !== null && events === 0) return failed(reason);
  const notes = script === null ? [] : [`The run ends at ${reason}`];
  const bytes = joinParts(parts);
  return {
    type: 'done',
    bytes,
    hash,
    events,
    violation: briefViolation(violation),
    yaml: null,
    notes,
  };
}

function fork(request: ForkRequest, version: string, known?: Catalogue): WorkerAnswer {
  const { header, before } = request;
  const { file } = header.scenario;
  const { text } = migrated(Draft.of(header.scenario.text));
  const today = prepareText(text, file, header.seed, known);
  if (typeof today === 'string') return failed(today);
  const prepared = header.engine === version ? today : withChecksOf(request.end, today);
  const parts: Uint8Array[] = [];
  const about = { engine: version, file, text, mutants: header.mutants };
  const draws = [request.start, ...before, ...request.after].flatMap((one) => one.draws ?? []);
  const strategy = knownDraws(header.order, new Map(draws));
  const recorder = new Recorder(about, strategy, (part) => void parts.push(part));
  const world = new World(prepared.world, recorder.strategy, recorder);
  recorder.begin(beginLike(header, world));
  const branch = new Branch(world);
  const lost = branch.repeat(before, header);
  if (lost !== null) return failed(versionsDiffer(lost, header.engine, version));
  const refused = branch.edit(request.edits, header);
  if (refused !== null) return failed(refused);
  if (request.onward === 'follow') branch.follow(stepsOf({ header, events: request.after }));
  // Stopping with the original events would pass a run whose violation has only been delayed.
  const isTimed = header.order === 'timed' && header.asPlayed !== true;
  const isFree = request.onward === 'run' || (prepared.continues && isTimed);
  const end = isFree ? null : laterEnd(request);
  const followed = () => (end === null ? branch.stop() : branch.endLike(end, prepared));
  const reason = isFree ? branch.runOn(prepared) : followed();
  const hash = recorder.finish(reason, verdicts(world));
  const whyNoYaml = [...(draws.length > 0 ? [steered] : []), ...(end === null ? [] : [played])];
  const done: ForkDone = {
    type: 'done',
    bytes: joinParts(parts),
    hash,
    events: world.counters.events,
    violation: briefViolation(world.violation),
    yaml: whyNoYaml.length > 0 ? null : yamlOf(text, header.seed, isFree, prepared, branch.script),
    notes: [...whyNoYaml, ...untested(prepared)],
  };
  return done;
}

/** Null unless the run was saved as it was played, and time passed after its last event. */
function laterEnd({ header, before, after, end }: ForkRequest): RunEnd | null {
  if (header.asPlayed !== true || end === undefined) return null;
  const lastAt = (after.at(-1) ?? before.at(-1))?.at ?? 0;
  return end.counters.virtualUs > lastAt ? end : null;
}

const played = 'no schedule can express the end of this run, so it can be saved only as a trace';

const steered =
  'a search chose durations in this run that do not follow from its seed, so it can be saved ' +
  'only as a trace, not as a scenario';

function untested({ scenario }: Prepared): string[] {
  const rules = scenario.test?.rules ?? [];
  return rules.length === 0 ? [] : [`only the test can check its rules: ${rules.join(', ')}`];
}

function versionsDiffer(event: string, made: string, here: string): string {
  const reason = made === here ? '' : ` (it was made by version ${made}, this page is ${here})`;
  return `the run cannot be replayed here: ${event} is not pending${reason}`;
}

/** An invariant that the run did not test is reported as unknown. */
function verdicts(world: World) {
  const open = new Set(world.unjudged);
  return verdictsOf(world).map((verdict) =>
    open.has(verdict.id) && verdict.outcome === 'holds'
      ? { ...verdict, outcome: 'unknown' as const }
      : verdict,
  );
}

/** The fork as a scenario. Its schedule lists the events that the seed alone would not produce. */
function yamlOf(
  text: string,
  seed: string,
  isFree: boolean,
  { scenario }: Prepared,
  script: ScriptNotes,
): string {
  return rewritten(text, {
    seed: /^\d{1,15}$/.test(seed) ? Number(seed) : seed,
    schedule: isFree ? script.steps.slice(0, script.needed) : script.steps,
    after_schedule: isFree ? 'continue' : 'stop',
    expect: scenario.expect,
    lesson: undefined,
    shows: undefined,
  });
}

function briefViolation(violation: Violation | null): ForkDone['violation'] {
  if (violation === null) return null;
  const { invariant, message } = violation;
  return { invariant, message };
}

function failed(problem: string): WorkerAnswer {
  return { type: 'failed', problem };
}
