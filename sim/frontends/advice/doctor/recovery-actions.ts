/** Recovery actions for failed nodes, as changes to a scenario. */
import { timelineEntry, type Scenario } from '../../../scenario/index.ts';
import type { Change } from './changes.ts';
import type { VariantRunner } from './variant-runner.ts';

/** Restarts the nodes that stay down, and lets wiped nodes keep their disks. */
export function recoveryActions({ scenario, original, faultWindow }: VariantRunner): Change[] {
  const { stayedDown, lastFaultMs, wiped } = original.monitor;
  const found: Change[] = [];
  if (stayedDown.length > 0) {
    const at = `${Math.ceil(lastFaultMs + faultWindow.from / 6)}ms`;
    const nodes = stayedDown.join(' and ');
    found.push({
      text: `restart ${nodes}: add { at: ${at}, heal: nodes } to faults`,
      culprit: `${nodes} staying down`,
      about: 'faults',
      scenario: {
        ...scenario,
        faults: [...scenario.faults, timelineEntry.parse({ at, heal: 'nodes' })],
      },
    });
  }
  if (wiped.size > 0) {
    const nodes = [...wiped].join(' and ');
    found.push({
      text: `never restart ${nodes} with an empty disk; add a new node instead`,
      culprit: `the loss of the disk of ${nodes}`,
      about: 'faults',
      scenario: withDisks(scenario),
    });
  }
  return found;
}

/** Replaces every wipe with a plain crash. */
function withDisks(scenario: Scenario): Scenario {
  return {
    ...scenario,
    faults: scenario.faults.map(({ wipe, ...entry }) =>
      wipe === undefined ? entry : { ...entry, crash: wipe },
    ),
    schedule: scenario.schedule.map((step) => {
      if (typeof step === 'string') return step.replace(/^wipe /, 'crash ');
      const { wipe, ...rest } = step;
      return wipe === undefined ? step : { ...rest, crash: wipe };
    }),
  };
}
