/** The true messages of a few scripted runs with other requests, from which attackers borrow. */
import { keptContentHash, type Strategy } from '../../engine/index.ts';
import { flattened, positionsOf, Shapes, type Part } from '../../faults/index.ts';
import type { SearchContext } from '../search-strategy.ts';
import { observationOf } from '../strategies/liveness.ts';
import { Dice } from './dice.ts';
import { Driver } from './driver.ts';
import { playScript, type Script, type View } from './script.ts';
import { Stage } from './stage.ts';

interface Borrowed {
  readonly from: number;
  readonly message: Part;
}

export interface Library {
  readonly messages: readonly Borrowed[];
  readonly shapes: Shapes;
  /** The types of the messages that lead to a decision without faults, in their order. */
  readonly phases: readonly unknown[];
}

/** No script of a search asks for values as high as those of the library. */
const VALUES_PER_RUN = 10_000;
const EVENTS_PER_RUN = 800;

const cut = (phase: number | null): View => ({ phase, reaches: 'none', isOneAway: false });
const BARE = {
  earlierRounds: 0,
  hasLaggard: false,
  viewsAfterAttacker: Infinity,
  catchesUp: false,
};

/** Each node leads a view with a lock and one without. The last run has a node that is behind. */
const SCRIPTS: readonly Omit<Script, 'seed'>[] = [
  { ...BARE, views: [1, 1, 1, 1, 1].map(cut) },
  { ...BARE, views: [0, 0, 0, 0, 0].map(cut) },
  { ...BARE, earlierRounds: 1, views: [1, 0, 0, null].map(cut) },
  { ...BARE, earlierRounds: 3, hasLaggard: true, views: [cut(null)], catchesUp: true },
];

/** A library depends only on its context, so no run depends on an earlier one. */
const libraries = new WeakMap<SearchContext, Library>();

export function libraryOf(context: SearchContext, strategy: Strategy): Library {
  const library = libraries.get(context) ?? collect(context, strategy);
  libraries.set(context, library);
  return library;
}

function collect(context: SearchContext, strategy: Strategy): Library {
  const { scope } = context;
  const messages = new Map<number, Borrowed>();
  const play = (number: number, plan: (driver: Driver) => void): void => {
    const driver = new Driver(context.copy(number, strategy), number, EVENTS_PER_RUN);
    driver.onMessage = ({ from, payload }) => {
      messages.set(keptContentHash(payload as Part), { from, message: flattened(payload as Part) });
    };
    driver.during(() => plan(driver));
  };
  const phases = new Set<unknown>();
  play(0, (driver) => {
    const { world } = driver;
    const all = [...world.nodes.keys()];
    const decided = (): number =>
      Math.max(...all.map((one) => observationOf(world, one)?.decided ?? 0));
    const stage = new Stage(driver, null, scope, all, new Dice(0));
    stage.order = 'oldest';
    stage.firstValue = VALUES_PER_RUN;
    if (stage.leader() < 0) stage.changeLeader();
    const before = decided();
    stage.isOver = () => decided() > before;
    stage.cuts = ({ payload }) => {
      const message = flattened(payload as Part);
      if (positionsOf(message).length > 0) phases.add(message['type']);
      return false;
    };
    stage.serve();
  });
  for (const [i, script] of SCRIPTS.entries()) {
    const cast = {
      scope,
      opponents: null,
      phases: [...phases],
      firstValue: (i + 2) * VALUES_PER_RUN,
    };
    play(i + 1, (driver) => playScript(driver, { ...script, seed: i }, cast));
  }
  const shapes = new Shapes();
  for (const { message } of messages.values()) shapes.add(message);
  return { messages: [...messages.values()], shapes, phases: [...phases] };
}
