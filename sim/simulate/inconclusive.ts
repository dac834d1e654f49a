/** Notices when no run of a test has shown anything. */
import type { World } from '../engine/index.ts';
import type { ProgramState } from '../programs/index.ts';
import type { Subject } from '../run/index.ts';
import type { Scenario } from '../scenario/index.ts';
import type { Probe } from '../search/index.ts';

export class Conclusiveness implements Probe {
  readonly id = 'conclusive';
  readonly title = 'a run puts every rule to the test';
  /** Why the runs so far show nothing; null once one of them has shown something. */
  doubt: string | null = 'no run was completed';
  private readonly scenario: Scenario;

  constructor({ scenario }: Subject) {
    this.scenario = scenario;
  }

  holds(world: World): boolean {
    const doubt = doubtOf(world, this.scenario);
    if (this.doubt !== null) this.doubt = doubt;
    return doubt === null;
  }
}

function doubtOf({ counters, nodes, unjudged }: World, scenario: Scenario): string | null {
  const { max_events: most, consistency_requirement: consistency } = scenario;
  if (counters.events >= most) {
    return `a run is cut short after ${counters.events} events; give it a shorter duration`;
  }
  const isClient = nodes.some(
    ({ state }) => ((state as ProgramState | null)?.operations.version ?? 0) > 0,
  );
  if (isClient && unjudged.includes(`programs/${consistency}`)) {
    return (
      `no run recorded operations that can be judged as ${consistency}; ` +
      'are the names of hosts right, and are both writes and reads answered?'
    );
  }
  const open = unjudged.find((id) => id.startsWith('eventually/'));
  if (open === undefined) return null;
  return `${open} never came true, and had less than a second for it; give runs a longer duration`;
}
