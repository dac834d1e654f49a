/** Validates the flags and scenario of an exhaustive search, and derives its bounds. */
import { createWatchers, endingIn, isEventual, type Invariant } from '../../engine/index.ts';
import { begin } from '../../play/index.ts';
import { withOptions, type ExhaustTarget } from '../../pipeline/index.ts';
import { isSometimesRule, SHOWS } from '../../evidence/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { boundNames, type Problem } from '../../scenario/index.ts';
import { WorldModel } from '../../search/model-checker/index.ts';
import { attempts, chooseSeed, type Session } from '../terminal/index.ts';
import { InputError, openSubject, optionsOf, parseBounds } from '../input/index.ts';
import type { SearchFlags } from './flags.ts';

export interface ExhaustPlan extends ExhaustTarget {
  readonly file: string;
  /** The wall-clock limit in milliseconds, or Infinity. */
  readonly timeMs: number;
  /** Invariants that cannot be checked, because the model has no time. */
  readonly notAsked: readonly string[];
  /** Invariants whose monitors have no `hash`, so that the search ignores what they remember. */
  readonly unhashed: readonly string[];
}

const defaults = { epochs: 2, requests: 1, crashes: 0, repeats: 0, states: 2_000_000 };
type Bound = keyof typeof defaults;

/** The capacity of the fingerprint set and of the 32-bit parent links. */
const MOST_STATES = 50_000_000;
/** A search with larger bounds would never finish. */
const MOST = 100;
const MOST_NODES = 7;
/** How often a timer may fire, over all nodes, if the protocol gives no bound for it. */
const FIRES = 2;

/** Throws one UsageError that lists all problems with the flags and the scenario. */
export async function planModelCheck(
  file: string,
  flags: SearchFlags,
  session: Session,
): Promise<ExhaustPlan> {
  const problems = inapplicableFlags(flags);
  const places: Problem[] = [];
  const attempt = attempts(problems);
  const { time, skip, bin, strict } = flags;
  const options = optionsOf({ time, skip, bin, strict }, problems);
  const timeMs = (options.time ?? Infinity) / 1000;
  const subject = await openSubject(file, session, problems, places, options);
  const own = subject?.scenario.seed;
  const seed = attempt(() => chooseSeed(flags.seed, own, session.io.env['SCHISM_SEED']));
  if (subject !== null) {
    problems.push(...unsupportedFeatures(subject).map((why) => `${file}: ${why}`));
  }
  const bounds = subject && attempt(() => boundsOf(flags.bounds, subject));
  if (problems.length > 0 || !subject || !seed || !bounds) {
    throw new InputError(places, problems);
  }
  const { states: maxStates } = bounds.numbers;
  const { notAsked, unhashed } = splitInvariants(subject, seed);
  const makeModel = (forgetful: boolean, explored: Subject) =>
    modelOf(explored, seed, bounds, forgetful);
  // A counterexample is replayed in the scenario, whose own bounds the flag may have raised.
  const raised = Object.entries(bounds.numbers).filter(([name]) =>
    Object.hasOwn(subject.scenario.bounds ?? {}, name),
  );
  const bounded =
    raised.length === 0
      ? subject
      : withOptions(subject, { bounds: Object.fromEntries(raised) }, '--');
  return { file, subject: bounded, seed, makeModel, maxStates, timeMs, notAsked, unhashed };
}

/** Reports flags that apply only to a random search. */
function inapplicableFlags(flags: SearchFlags): string[] {
  const { runs, untilFail, jobs = '1', shrinkAttempts = '1', coverage } = flags;
  const given = {
    '--runs': runs !== undefined,
    '--until-fail': untilFail === true,
    '--jobs': jobs !== '1',
    '--shrink-attempts': shrinkAttempts !== '1',
    '--max-failures': flags.maxFailures !== undefined,
    '--coverage': coverage === true,
    '--regressions': flags.regressions !== undefined,
    '--faults': flags.faults !== undefined,
    '--machine': flags.machine !== undefined,
  };
  return Object.entries(given).flatMap(([flag, isGiven]) =>
    isGiven ? [`${flag}: does not apply to an exhaustive search; limit it with --bounds`] : [],
  );
}

/** The reasons why this scenario cannot be searched exhaustively. */
function unsupportedFeatures({ scenario, catalogue }: Subject): string[] {
  const problems: string[] = [];
  const protocol = catalogue.protocols.get(scenario.protocol)?.create(scenario.mutants);
  if (protocol?.onKill !== undefined || protocol?.streams !== undefined) {
    problems.push(
      'exhaustive search does not model ordered connections such as TCP: remove `--strategy ' +
        'exhaustive`',
    );
  }
  if (protocol?.isClass === true) {
    problems.push(
      'exhaustive search merges equal states, and cannot compare the objects of a class: remove ' +
        '`--strategy exhaustive`, or write a protocol',
    );
  }
  if (scenario.state_machine !== undefined) {
    problems.push('exhaustive search sends only puts, not the commands of a state_machine');
  }
  const { nodes } = scenario.cluster_config;
  if (nodes > MOST_NODES) {
    problems.push(`exhaustive search supports at most ${MOST_NODES} nodes, found ${nodes}`);
  }
  if ((scenario.schedule ?? []).length > 0) {
    problems.push('exhaustive search starts from the initial state: remove `schedule`');
  }
  if (scenario.allowed_faults !== undefined) {
    problems.push(
      'exhaustive search does not model time, so it cannot follow a fault model: use --bounds',
    );
  }
  if (scenario.network_assumptions.fifo) {
    problems.push('exhaustive search always reorders messages: set `fifo: false`');
  }
  return problems;
}

interface Bounds {
  readonly numbers: Readonly<Record<Bound, number> & { restarts?: number }>;
  readonly timers: Readonly<Record<string, number>>;
}

/** Parses `epochs=2,requests=1,heartbeat=1`: named bounds, and how often each timer may fire. */
function boundsOf(text: string | undefined, subject: Subject): Bounds {
  const { scenario } = subject;
  const entry = subject.catalogue.protocols.get(scenario.protocol);
  const modelChecking = entry?.exhaustion?.(scenario.options);
  const known = modelChecking?.timers ?? {};
  const timerNames = Object.keys(entry?.create(scenario.mutants).onTimer ?? {});
  const timers = Object.fromEntries(timerNames.map((name) => [name, known[name] ?? FIRES]));
  const numbers = { ...defaults, states: modelChecking?.states ?? defaults.states };
  Object.assign(numbers, scenario.bounds);
  const names = [...boundNames, 'states', ...timerNames];
  const given = text === undefined ? {} : parseBounds(text, names, mostOf);
  for (const [name, number] of Object.entries(given)) {
    const isTimer = timerNames.includes(name) && !Object.hasOwn(defaults, name);
    Object.assign(isTimer ? timers : numbers, { [name]: number });
  }
  return { numbers, timers };
}

function mostOf(name: string): number {
  return name === 'states' ? MOST_STATES : MOST;
}

/** Separates the invariants that need time or clients, which the model does not have. */
function splitInvariants(subject: Subject, seed: string) {
  const { invariants } = subject.prepare(seed).world;
  const isTimed = (one: Invariant) =>
    isEventual(one) ||
    (/^(?:history|sometimes)\//.test(one.id) && !isSometimesRule(subject.scenario, one.id));
  const { world } = begin(subject, seed);
  const ending = endingIn(world);
  const notAsked = invariants
    .filter((invariant) => isTimed(invariant) || ending.includes(invariant.id))
    .map(({ id }) => id);
  const asked = invariants.filter((invariant) => !isTimed(invariant));
  const unhashed = createWatchers(asked, world)
    .filter(({ id, monitor }) => monitor.hash === undefined && !notAsked.includes(id))
    .map(({ id }) => id);
  return { asked, notAsked, unhashed };
}

function modelOf(
  subject: Subject,
  seed: string,
  { numbers, timers }: Bounds,
  forgetful: boolean,
): WorldModel {
  const { scenario, catalogue } = subject;
  const entry = catalogue.protocols.get(scenario.protocol);
  const modelChecking = entry?.exhaustion?.(scenario.options);
  const invariants = splitInvariants(subject, seed).asked;
  // A message that changes no state may still cause a note.
  const needsNotes = invariants.some(({ id }) => id === SHOWS);
  const mayNameNodes = needsNotes || (scenario.always ?? scenario.sometimes) !== undefined;
  const inert = forgetful && !needsNotes ? modelChecking?.inert : undefined;
  const requests = Array.from({ length: numbers.requests }, (_, i) => {
    return { type: 'put', key: 'x', value: i + 1 };
  });
  // Symmetry reduction stays sound for nodes that start differently: their initial states
  // distinguish them.
  return new WorldModel(
    { ...subject.prepare(seed).world, invariants },
    {
      maxEpoch: numbers.epochs,
      requests,
      crashes: numbers.crashes,
      restarts: numbers.restarts,
      repeats: numbers.repeats,
      timers,
      symmetric: modelChecking?.symmetric === true && !mayNameNodes,
      ...(inert === undefined ? {} : { inert }),
    },
  );
}
