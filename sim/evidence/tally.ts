/** Counts what happened in a run. */
import { addFact, runFact, writeStopsIn } from '../engine/index.ts';
import type { RunFact, Tally, WithClassDetails, World } from '../engine/index.ts';
import { recorderOf } from '../history/index.ts';
import { entryIn, nodeKindOf, requiredId, type WithNodes } from '../scenario/index.ts';
import { availabilityFacts } from './availability.ts';
import { checkFacts } from './check-facts.ts';
import { classDecisionFacts, classFacts } from './class-activity.ts';
import { tallyBacklog } from './backlog.ts';
import { tallyFaults } from './faults.ts';
import { lieFacts } from './lies.ts';
import { outageExitFacts } from './outage-exits.ts';
import { decisionFacts, positionFacts } from './protocol-facts.ts';
import { tallyPackages } from './slow-packages.ts';

export function addTally(sum: Tally, part: Readonly<Record<string, number>>): void {
  for (const [name, n] of Object.entries(part)) addFact(sum, name as RunFact, n);
}

/** Adds a run that has ended. A search calls this for every run, so it has to stay cheap. */
export function tallyRun(of: WithNodes, world: World, tally: Tally = {}): Tally {
  const { scenario } = of;
  addFact(tally, 'runs');
  addFact(tally, 'us', world.now);
  if (world.counters.events >= scenario.max_events) addFact(tally, 'cut');
  for (const bound of world.usage.refusedBy) addFact(tally, runFact('bound-refused', bound));
  for (const fact of knownFacts(world)) addFact(tally, fact);
  for (const fact of outageExitFacts(world)) addFact(tally, fact);
  for (const { isExplained, key } of writeStopsIn(world)) {
    addFact(tally, isExplained ? 'stop-explained' : runFact('stop-unexplained', key));
  }
  tallyFaults(of, world, tally);
  for (const fact of lieFacts(world)) addFact(tally, fact);
  if (world.shows !== undefined) addFact(tally, runFact('shown', world.shows.reached));
  for (const [name, n] of nodeKindOf(of).tally?.(world, scenario) ?? []) addFact(tally, name, n);
  for (const fact of world.protocol.tallied?.() ?? []) addFact(tally, fact as RunFact);
  const { ok = 0, fail = 0, info = 0 } = recorderOf(world)?.outcomes() ?? {};
  addFact(tally, runFact('operation', 'ok'), ok);
  addFact(tally, runFact('operation', 'failed'), fail);
  addFact(tally, runFact('operation', 'unknown'), info);
  tallyBacklog(world, tally);
  const required = scenario.programs === undefined ? requiredId(scenario, entryIn(of)) : null;
  if (required !== null) {
    const watcher = world.watchers.find(({ id }) => id === required);
    if (watcher === undefined || watcher.monitor.judged === false)
      addFact(tally, 'requirement-unchecked');
  }
  if (nodeKindOf(of).runsPrograms !== true) {
    if (world.clients.length === 0) addFact(tally, 'without-clients');
    for (const fact of availabilityFacts(scenario, world)) addFact(tally, fact);
    for (const fact of positionFacts(world)) addFact(tally, fact);
    for (const fact of classDecisionFacts(world)) addFact(tally, fact);
    for (const fact of classFacts(world)) addFact(tally, fact);
    tallyPackages(world, tally);
    const { ignoredHook } = world.protocol as WithClassDetails;
    if (ignoredHook !== undefined) addFact(tally, runFact('hook-ignored', ignoredHook));
    for (const fact of decisionFacts(scenario, world)) addFact(tally, fact);
  }
  const ofMonitors = world.watchers.flatMap(({ monitor }) => monitor.tallied?.(world) ?? []);
  for (const fact of ofMonitors) addFact(tally, fact as RunFact);
  for (const fact of checkFacts(of, world, ofMonitors)) addFact(tally, fact);
  return tally;
}

function knownFacts({ known, violation }: World): RunFact[] {
  if (known === undefined) return [];
  const facts = known.entries.map((index) => runFact('known-entry', index));
  for (const { entry, about, name } of Object.values(known.doubts ?? {}).flat()) {
    facts.push(runFact('known-doubt', { entry, about, name }));
  }
  if (!known.isEarly || known.ending === null || violation?.isKnown !== true) return facts;
  return [...facts, runFact('known-ending', known.ending), 'ended-by-known'];
}
