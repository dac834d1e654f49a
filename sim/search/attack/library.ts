/** The true messages of a few scripted runs with other requests, from which attackers borrow. */
import { keptContentHash, type Strategy, type WithClassDetails } from '../../engine/index.ts';
import { flattened, hasEvidence, kindOf, positionsOf, Shapes } from '../../faults/index.ts';
import { holdsSignature, type Part } from '../../faults/index.ts';
import type { SearchContext } from '../search-strategy.ts';
import { observationOf } from '../observation.ts';
import { Dice } from './dice.ts';
import { Driver } from './driver.ts';
import { EMPTY_SCRIPT, LAGGARD_SCRIPT, playScript, type Script, type View } from './script.ts';
import { Stage } from './stage.ts';

export interface Borrowed {
  readonly author: string;
  readonly kind: string;
  /** Its run has begun with decisions. */
  readonly hasHistory: boolean;
  readonly message: Part;
}

export interface Library {
  /**
   * Only those with a signature of `host.sign`, and none if the class uses keys of its own. Its own
   * signatures would stay valid, although no correct node has made them in this run.
   */
  readonly messages: readonly Borrowed[];
  /** What a violation after a lie made of one of them does. */
  readonly borrowing: 'fails' | 'warns';
  readonly shapes: Shapes;
  /** The types of the messages that lead to a decision without faults, in their order. */
  readonly phases: readonly unknown[];
  /** The types of the messages that may have evidence. */
  readonly proofs: readonly unknown[];
  /** Of those, the types that only a node which is behind has received. */
  readonly catchUps: readonly unknown[];
}

/** No script of a search asks for values as high as those of the library. */
const VALUES_PER_RUN = 10_000;
const EVENTS_PER_RUN = 800;

const cut = (phase: number): View => ({ phase, reaches: 'none', isOneAway: false });

/** Each node leads a view with a lock and one without. */
const UNDECIDED: readonly Script[] = [
  { ...EMPTY_SCRIPT, views: [1, 1, 1, 1, 1].map(cut) },
  { ...EMPTY_SCRIPT, views: [0, 0, 0, 0, 0].map(cut) },
];
const DECIDED: readonly Script[] = [
  { ...EMPTY_SCRIPT, earlierRounds: 1, views: [1, 0, 0, 0].map(cut), endsUncut: true },
  LAGGARD_SCRIPT,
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
  const play = (number: number, hasHistory: boolean, plan: (driver: Driver) => void): void => {
    const driver = new Driver(context.copy(number, strategy), number, EVENTS_PER_RUN);
    driver.onMessage = ({ from, payload }) => {
      const hash = keptContentHash(payload as Part);
      if (messages.has(hash)) return;
      const message = flattened(payload as Part);
      const author = driver.world.nodeIds[from] as string;
      messages.set(hash, { author, kind: kindOf(message), hasHistory, message });
    };
    driver.during(() => plan(driver));
  };
  const phases = new Set<unknown>();
  play(0, false, (driver) => {
    const { world } = driver;
    const all = [...world.nodes.keys()];
    const decided = (): number =>
      Math.max(...all.map((one) => observationOf(world, one)?.decided ?? 0));
    const stage = new Stage(driver, null, scope, all, new Dice(0));
    stage.order = 'oldest';
    stage.firstValue = VALUES_PER_RUN;
    if (stage.leader() < 0) stage.changeLeader();
    // What the nodes send at their start is no phase.
    stage.deliver();
    const before = decided();
    stage.isOver = () => decided() > before;
    stage.cuts = ({ payload }) => {
      const message = flattened(payload as Part);
      if (positionsOf(message).length > 0) phases.add(message['type']);
      return false;
    };
    stage.serve();
  });
  let seed = 0;
  const typesAfter = (scripts: readonly Script[]): unknown[] => {
    for (const script of scripts) {
      const firstValue = (++seed + 1) * VALUES_PER_RUN;
      const cast = { scope, opponents: null, phases: [...phases], firstValue };
      play(seed, script.earlierRounds > 0, (driver) =>
        playScript(driver, { ...script, seed }, cast),
      );
    }
    const quoting = [...messages.values()].filter(({ message }) => hasEvidence(message));
    return [...new Set(quoting.map(({ message }) => message['type']))];
  };
  const usual = typesAfter(UNDECIDED);
  const proofs = typesAfter(DECIDED);
  const catchUps = proofs.filter((type) => !usual.includes(type));
  const shapes = new Shapes();
  for (const { message } of messages.values()) shapes.add(message);
  const hasOwnKeys = (context.copy(0, strategy).protocol as WithClassDetails).hasUsedKey?.();
  const signed = hasOwnKeys
    ? []
    : [...messages.values()].filter(({ message }) => holdsSignature(message));
  const borrowing = scope.trustsBorrowedLies === true ? 'fails' : 'warns';
  return { messages: signed, borrowing, shapes, phases: [...phases], proofs, catchUps };
}
