/** The passes in the order in which they run. Those that remove the most come first. */
import type { Pass } from '../../loop/index.ts';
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

type StepPass = Pass<Session>;

/** Passes that repeat until they remove nothing, and then those that cost too much for that. */
export interface Plan {
  readonly passes: readonly StepPass[];
  readonly last: readonly StepPass[];
}

const beginning: StepPass = { name: 'beginning', run: keepBeginning };
const world: StepPass = { name: 'world', run: simplifyWorld };
const views: StepPass = { name: 'views', run: removeViews };
const decisions = (attempts: number): StepPass => ({
  name: 'decisions',
  run: (session) => rebuildFromDecisions(session, attempts),
});

/** A long run loses whole rounds before single events. A short one has none to spare. */
const SHORT = 30;
const LONG = 100;
const rounds = (longest: number): StepPass => ({
  name: 'rounds',
  run: (session) => removeRounds(session, longest),
});

const larger: readonly StepPass[] = [
  units('faults', eachFault),
  units('clients', eachClient),
  units('operations', eachOperation),
  units('nodes', eachNode),
  units('terms', eachTerm),
  units('pairs of faults', faultPairs),
];

const smaller: readonly StepPass[] = [
  { ...units('events', eachEvent), isEssential: true },
  { name: 'cluster', run: fewerNodes },
  { name: 'lies', run: smallerLies },
  { name: 'values', run: simplifyValues },
];

const pairs: StepPass = { name: 'pairs of events', run: removePairs };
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

function units(name: string, split: Splitter): StepPass {
  return { name, run: (session) => removeUnits(session, split) };
}
