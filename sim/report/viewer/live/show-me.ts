/** "Show me": searches for a run in which a mutant turns a lamp red, and shrinks it. */
import { timed, World } from '../../../engine/index.ts';
import { catalogue, mutantScenario, scriptScenario } from '../../../load/registry/index.ts';
import { loadScenario, mayLie, prepare, writeYaml } from '../../../scenario/index.ts';
import {
  BLOCK,
  defaultPortfolio,
  portfolioFor,
  runBatch,
  scopeFor,
} from '../../../search/index.ts';
import { UnderSearch, type Found, type Search } from '../../../search/index.ts';
import {
  scheduleOf,
  shrink,
  shrunkScenario,
  variantOf,
  worldsOf,
} from '../../../search/shrink/index.ts';
import { lampIds } from '../model/scene.ts';
import type { Setup } from './request.ts';
import { mutantsOf } from './setup.ts';

/** A class does not wait for longer than these take: some seconds each. */
const MOST_RUNS = 4 * BLOCK;
const SHRINK_EVENTS = 200_000;
const RUNS_A_SLICE = 128;

export interface Failure {
  /** The runs that the search has made. */
  readonly runs: number;
  /** If false, the scenario is the mutant's stored schedule. */
  readonly isFound: boolean;
  readonly text: string | null;
  readonly seed: string;
}

/** Searches in the smallest cluster that can show the bug. Yields the number of runs so far. */
export function* failureOf({ protocol, mutant: id }: Setup): Generator<number, Failure, void> {
  const mutant = mutantsOf(protocol).find((one) => one.id === id);
  const entry = catalogue.protocols.get(protocol);
  if (mutant === undefined || entry === undefined) throw new Error('No rule is switched off.');
  const fields = { name: mutant.description, invariants: lampIds(protocol), expect: 'violates' };
  const text = writeYaml({ ...mutantScenario(mutant, entry), ...fields });
  const loaded = loadScenario(text, { file: 'show-me.yaml', catalogue });
  if (!loaded.ok) throw new Error(loaded.problems.map(({ message }) => message).join('; '));
  const { scenario } = loaded;
  const configOf = (seed: string) => prepare(scenario, { seed, catalogue }).world;
  const search: Search = {
    makeWorld: (seed, strategy) => new World(configOf(seed), strategy ?? timed),
    scope: scopeFor(scenario.cluster_config.nodes, scenario.workload !== undefined),
    portfolio: portfolioFor(defaultPortfolio, {
      mayLie: mayLie(scenario.network_assumptions),
      leansOnClocks: false,
      writesTakeTime: false,
      promisesProgress: false,
      assumesSynchrony: false,
    }),
    seed: '1',
  };
  let runs = 0;
  const batch = runBatch(search, 0, MOST_RUNS, (run) => (runs = run + 1) > 0);
  let step = batch.next(true);
  for (; step.done !== true; step = batch.next(true)) if (runs % RUNS_A_SLICE === 0) yield runs;
  const { found } = step.value;
  const shortest = found && shrunk(found);
  if (found && shortest) return { runs, isFound: true, text: shortest, seed: found.worldSeed };
  const stored = mutant.script && writeYaml({ ...scriptScenario(mutant), ...fields });
  return { runs, isFound: false, text: stored ?? null, seed: String(mutant.script?.seed ?? 1) };

  function shrunk({ steps, violation, worldSeed }: Found): string | null {
    const config = configOf(worldSeed);
    const worlds = worldsOf(config, true);
    const makeWorld: typeof worlds = (variant, observer) => {
      const world = worlds(variant, observer);
      if (world !== null) world.director = new UnderSearch(world.director);
      return world;
    };
    const variant = variantOf(config);
    const result = shrink({ makeWorld, variant, steps, violation, budget: SHRINK_EVENTS });
    const world = result && makeWorld(result.variant);
    const schedule = result && world && scheduleOf(world, result.steps);
    return result && schedule && shrunkScenario(text, result, schedule, worldSeed);
  }
}
