/** "Show me": searches for a run in which a mutant turns a lamp red, and shrinks it. */
import { runPrefix, timed, UnderSearch, World } from '../../../engine/index.ts';
import { mutantScenario, scriptScenario } from '../../../load/registry/index.ts';
import {
  loadScenario,
  mayLie,
  prepare,
  writeYaml,
  type Catalogue,
  type MutantEntry,
  type Scenario,
} from '../../../scenario/index.ts';
import {
  BATCH,
  defaultPortfolio,
  portfolioFor,
  runBatch,
  scopeFor,
} from '../../../search/index.ts';
import type { Found, Search } from '../../../search/index.ts';
import {
  scheduleOf,
  shrink,
  shrunkScenario,
  variantOf,
  worldsOf,
} from '../../../shrink/steps/index.ts';
import { stepsOf } from '../../../trace/index.ts';
import { openStore } from '../model/store.ts';
import { seedOf, type Setup } from './request.ts';
import type { Session } from './session.ts';
import { catalogueOf, lampsOf, mutantsOf } from './setup.ts';
import { storedHarm } from './stored.ts';

/** A class does not wait for longer than these take: some seconds each. */
const mostRuns = (protocol: string): number => (protocol === 'pbft' ? BATCH / 4 : 4 * BATCH);
const SHRINK_EVENTS = 200_000;
const RUNS_A_SLICE = 32;
/** A shrink cannot remove a detour that its run depends on, but another run may lack it. */
const LEAST_FINDS = 3;
/** Half of the finds of some bugs keep a detour, so the search goes on while its story is long. */
const MOST_FINDS = 12;
const LONG_STORY_EVENTS = 20;

/** The lamps that turn red when a wrong value takes effect. The others warn before that. */
const HARM = /\/(?:state-machine-safety|agreement|log-prefix|executed-once)$|^pbft\/validity$/;

export interface Failure {
  /** The runs that the search has made. */
  readonly runs: number;
  /** If false, the scenario is the mutant's stored schedule, or a whole session. */
  readonly isFound: boolean;
  readonly text: string | null;
  readonly seed: string;
}

interface Shortened {
  readonly text: string;
  readonly seed: string;
  readonly events: number;
}

/** Searches in the smallest cluster that can show the bug. Yields the number of runs so far. */
export function* failureOf({ protocol, mutant: id }: Setup): Generator<number, Failure, void> {
  const mutant = mutantsOf(protocol).find((one) => one.id === id);
  const catalogue = catalogueOf(protocol);
  const entry = catalogue.protocols.get(protocol);
  if (mutant === undefined || entry === undefined) throw new Error('No rule is switched off.');
  const text = writeYaml({
    ...mutantScenario(mutant, entry),
    ...expecting(mutant, harmIn(protocol)),
  });
  const searched = yield* searchOf(text, mostRuns(protocol), catalogue);
  return searched.isFound ? searched : { ...searched, ...storedFailureOf(protocol, mutant) };
}

/** Shrinks a session in which a lamp is red. `text` is its scenario, and `bytes` its trace. */
export function failureIn({ setup, world }: Session, text: string, bytes: Uint8Array): Failure {
  const { store } = openStore(bytes, true);
  const { violation } = world;
  if (store === null || violation === null) throw new Error('No lamp is red.');
  const steps = stepsOf({ header: store.header, events: store.slice(0, store.count) });
  const seed = seedOf(setup);
  const short = shortened(text, { steps, violation, worldSeed: seed }, catalogueOf(setup.protocol));
  return { runs: 1, isFound: short !== null, text: short?.text ?? text, seed };
}

/** If a user's protocol has none of these lamps, any of its own counts. */
function harmIn(protocol: string): string[] {
  const lamps = lampsOf(protocol);
  const harm = lamps.filter((id) => HARM.test(id));
  return harm.length > 0 ? harm : lamps;
}

const expecting = ({ description }: MutantEntry, invariants: readonly string[]): object => ({
  name: description,
  invariants,
  expect: 'violates',
});

/** It runs on to the harm if its schedule does, and otherwise ends at the first red lamp. */
export function storedFailureOf(
  protocol: string,
  mutant: MutantEntry,
): Pick<Failure, 'text' | 'seed'> {
  const script = storedHarm[mutant.id] ?? mutant.script;
  const seed = String(script?.seed ?? 1);
  if (script === undefined) return { text: null, seed };
  const texts = [harmIn(protocol), lampsOf(protocol)].map((invariants) =>
    writeYaml({
      ...scriptScenario({ ...mutant, protocol, script }),
      ...expecting(mutant, invariants),
    }),
  );
  return { text: texts.find((text) => fails(text, seed, catalogueOf(protocol))) ?? null, seed };
}

function scenarioOf(text: string, catalogue: Catalogue): Scenario {
  const loaded = loadScenario(text, { file: 'show-me.yaml', catalogue });
  if (!loaded.ok) throw new Error(loaded.problems.map(({ message }) => message).join('; '));
  return loaded.scenario;
}

function fails(text: string, seed: string, catalogue: Catalogue): boolean {
  const { world: config, prefix } = prepare(scenarioOf(text, catalogue), { seed, catalogue });
  const world = new World(config, timed);
  runPrefix(world, prefix);
  return world.violation !== null;
}

function* searchOf(
  text: string,
  most: number,
  catalogue: Catalogue,
): Generator<number, Failure, void> {
  const scenario = scenarioOf(text, catalogue);
  const configOf = (seed: string) => prepare(scenario, { seed, catalogue }).world;
  const search: Search = {
    makeWorld: (seed, strategy) => new World(configOf(seed), strategy ?? timed),
    scope: scopeFor(scenario.cluster_config.nodes, scenario.workload !== undefined),
    portfolio: portfolioFor(defaultPortfolio, {
      mayLie: mayLie(scenario.network_assumptions),
    }),
    seed: '2',
  };
  let runs = 0;
  let shortest: Shortened | null = null;
  for (let finds = 0; finds < MOST_FINDS && runs < most; finds++) {
    if (finds >= LEAST_FINDS && (shortest?.events ?? Infinity) < LONG_STORY_EVENTS) break;
    const found = yield* nextFind();
    const next = found && shortened(text, found, catalogue);
    if (next !== null && next.events < (shortest?.events ?? Infinity)) shortest = next;
  }
  if (shortest === null) return { runs, isFound: false, text: null, seed: '1' };
  return { runs, isFound: true, text: shortest.text, seed: shortest.seed };

  function* nextFind(): Generator<number, Found | null, void> {
    const batch = runBatch(search, runs, most, (run) => (runs = run + 1) > 0);
    let step = batch.next(true);
    for (; step.done !== true; step = batch.next(true)) if (runs % RUNS_A_SLICE === 0) yield runs;
    return step.value.found;
  }
}

/** The scenario of the shrunk run. Null unless that scenario fails too. */
function shortened(
  text: string,
  { steps, violation, worldSeed: seed }: Pick<Found, 'steps' | 'violation' | 'worldSeed'>,
  catalogue: Catalogue,
): Shortened | null {
  const config = prepare(scenarioOf(text, catalogue), { seed, catalogue }).world;
  const worlds = worldsOf(config, true);
  const makeWorld: typeof worlds = (variant, observer) => {
    const world = worlds(variant, observer);
    if (world !== null) world.director = new UnderSearch(world.director);
    return world;
  };
  const variant = variantOf(config);
  const result = shrink({ makeWorld, variant, steps, violation, budget: SHRINK_EVENTS });
  if (result === null) return null;
  for (const isExact of [false, true]) {
    const world = makeWorld(result.variant);
    const schedule = world && scheduleOf(world, result.steps, isExact);
    const short = schedule && shrunkScenario(text, result, schedule, seed);
    if (short && fails(short, seed, catalogue))
      return { text: short, seed, events: result.steps.length };
  }
  return null;
}
