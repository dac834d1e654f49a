/** Writes the tally of checks: for each check of a run, its notes and its ending. */
import { recordsIn, runFact, tallyOf } from '../engine/index.ts';
import type { CheckNote, RunFact, World } from '../engine/index.ts';
import { catalogue } from '../load/registry/index.ts';
import { nodeKindOf, type Scenario, type WithNodes } from '../scenario/index.ts';
import { nothingToCheck, vacuousIn } from '../trace/index.ts';
import { checkEndings } from './check-endings.ts';
import { checkNotes } from './check-notes.ts';
import { protocolNotes } from './protocol-facts.ts';

/** `ofMonitors` are the facts that the monitors have tallied. The result does not repeat those. */
export function checkFacts(of: WithNodes, world: World, ofMonitors: readonly string[]): RunFact[] {
  const { scenario } = of;
  const isProtocol = nodeKindOf(of).runsPrograms !== true;
  const idle = isProtocol ? idleIn(scenario, world) : [];
  const notes = [
    ...checkNotes(scenario, world),
    ...(isProtocol ? protocolNotes(scenario, world) : []),
    ...idle.map((invariant): CheckNote => ({ invariant, outcome: 'lacks', cause: 'decision' })),
  ];
  const tallied = recordsIn(tallyOf(ofMonitors), 'check-outcome') as CheckNote[];
  const endings = checkEndings(scenario, world, {
    notes: [...tallied, ...notes],
    vacuous: isProtocol ? vacuousIn(world, idle) : [],
  });
  return [...new Set([...notes, ...endings].map((one) => runFact('check-outcome', one)))];
}

/** The invariants of a built-in protocol whose run decided nothing. */
function idleIn({ protocol }: Scenario, world: World): string[] {
  return catalogue.protocols.has(protocol) ? nothingToCheck(world) : [];
}
