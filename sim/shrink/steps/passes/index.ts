/** The passes in the order in which they run. Those that remove the most come first. */
import type { Session } from '../session.ts';
import { eachExchange, eachValue } from './carried.ts';
import { fewerNodes } from './cluster.ts';
import { rebuildFromDecisions } from './decisions.ts';
import { replaceDetours } from './detours.ts';
import { eachEvent, removePairs } from './events.ts';
import { eachFault, faultPairs } from './faults.ts';
import { removeIdle } from './idle.ts';
import { smallerLies } from './lies.ts';
import { eachNode } from './nodes.ts';
import { eachClient, eachOperation } from './operations.ts';
import { rebuildFromPhases } from './phases.ts';
import { keepBeginning } from './prefixes.ts';
import { removeRounds, removeStretches } from './rounds.ts';
import { eachTerm } from './terms.ts';
import { removeUnits, type Splitter } from './units.ts';
import { simplifyValues } from './values.ts';
import { removeViews } from './views.ts';
import { simplifyWorld } from './world.ts';

export interface Pass {
  /** Its name in progress output and reports. */
  readonly name: string;
  readonly run: (session: Session) => void;
  /** No shrink ends before it has tried all candidates of this pass, so it never gives way. */
  readonly isEssential?: boolean;
}

/** Passes that repeat until they remove nothing, and then those that cost too much for that. */
export interface Plan {
  readonly passes: readonly Pass[];
  readonly last: readonly Pass[];
}

const beginning: Pass = { name: 'beginning', run: keepBeginning };
const world: Pass = { name: 'world', run: simplifyWorld };
const views: Pass = { name: 'views', run: removeViews };
const decisions = (attempts: number): Pass => ({
  name: 'decisions',
  run: (session) => rebuildFromDecisions(session, attempts),
});

/** A long run loses whole rounds before single events. A short one has none to spare. */
const SHORT = 30;
const LONG = 100;
const rounds = (longest: number): Pass => ({
  name: 'rounds',
  run: (session) => removeRounds(session, longest),
});

const larger: readonly Pass[] = [
  units('faults', eachFault),
  units('clients', eachClient),
  units('operations', eachOperation),
  units('nodes', eachNode),
  units('terms', eachTerm),
  units('pairs of faults', faultPairs),
];

const smaller: readonly Pass[] = [
  { ...units('events', eachEvent), isEssential: true },
  { name: 'cluster', run: fewerNodes },
  { name: 'lies', run: smallerLies },
  { name: 'values', run: simplifyValues },
];

const pairs: Pass = { name: 'pairs of events', run: removePairs };
const carried = units('carried values', eachValue);

export const thorough: Plan = {
  passes: [beginning, world, views, decisions(400), ...larger, rounds(LONG), ...smaller, pairs],
  last: [
    carried,
    rounds(SHORT),
    { name: 'rounds', run: (session) => removeStretches(session, SHORT) },
    { name: 'phases', run: rebuildFromPhases },
    { name: 'detours', run: replaceDetours },
  ],
};

/** For costly candidates: the pairs, which seldom gain anything, wait for all cheaper passes. */
export const frugal: Plan = {
  passes: thorough.passes.filter((pass) => pass !== pairs),
  last: thorough.last.toSpliced(thorough.last.indexOf(carried) + 1, 0, pairs),
};

/** For a small budget: only passes whose number of candidates is linear. */
export const brief: Plan = {
  passes: [
    world,
    views,
    { name: 'idle events', run: removeIdle },
    rounds(LONG),
    decisions(12),
    ...larger,
    ...smaller,
  ],
  last: [units('exchanges', eachExchange), carried, rounds(SHORT), decisions(40)],
};

function units(name: string, split: Splitter): Pass {
  return { name, run: (session) => removeUnits(session, split) };
}
