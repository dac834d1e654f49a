/** The passes in the order in which they run. Those that remove the most come first. */
import type { Session } from '../session.ts';
import { fewerNodes } from './cluster.ts';
import { rebuildFromDecisions } from './decisions.ts';
import { replaceDetours } from './detours.ts';
import { eachEvent, removePairs } from './events.ts';
import { eachFault, faultPairs } from './faults.ts';
import { smallerLies } from './lies.ts';
import { eachNode } from './nodes.ts';
import { eachClient, eachOperation } from './operations.ts';
import { eachTerm } from './terms.ts';
import { removeUnits, type Splitter } from './units.ts';
import { simplifyValues } from './values.ts';
import { simplifyWorld } from './world.ts';

export interface Pass {
  /** Its name in progress output and reports. */
  readonly name: string;
  readonly run: (session: Session) => void;
}

export const passes: readonly Pass[] = [
  { name: 'world', run: simplifyWorld },
  { name: 'decisions', run: rebuildFromDecisions },
  units('faults', eachFault),
  units('clients', eachClient),
  units('operations', eachOperation),
  units('nodes', eachNode),
  units('terms', eachTerm),
  units('pairs of faults', faultPairs),
  units('events', eachEvent),
  { name: 'cluster', run: fewerNodes },
  { name: 'lies', run: smallerLies },
  { name: 'values', run: simplifyValues },
  { name: 'pairs of events', run: removePairs },
];

/** Runs only when nothing more can be removed, because it costs more than all other passes. */
export const lastPass: Pass = { name: 'detours', run: replaceDetours };

function units(name: string, split: Splitter): Pass {
  return { name, run: (session) => removeUnits(session, split) };
}
