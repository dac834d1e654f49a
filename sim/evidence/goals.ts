/** Whether the runs of a protocol have reached its goals: each `sometimes` rule, and `shows`. */
import type { Tally } from '../engine/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import type { Catalogue, Scenario } from '../scenario/index.ts';
import { lacksShows } from './shows.ts';
import { untestedIn } from './outcomes.ts';

/** The id of the goal that `shows` states. */
export const SHOWS = 'shows';

export function isSometimesRule({ programs, sometimes }: Scenario, id: string): boolean {
  return programs === undefined && sometimes !== undefined && id.startsWith('sometimes/');
}

/** The ids of the goals that none of these runs has reached. */
export function unreachedIn(scenario: Scenario, tally: Readonly<Tally>): string[] {
  const rules = untestedIn(tally).filter((id) => isSometimesRule(scenario, id));
  return scenario.seeksShows === true && lacksShows(scenario, tally) ? [...rules, SHOWS] : rules;
}

/** How a message names a goal. */
export function goalText({ shows = [] }: Scenario, goal: string): string {
  return goal === SHOWS ? `\`shows: [${shows.join(', ')}]\`` : goal;
}

export function notReached(scenario: Scenario, goal: string, tally: Readonly<Tally>): Reason {
  const { runs = 0, searched } = tally;
  return reason('not-reached', {
    goal,
    runs,
    wanted: goalText(scenario, goal),
    extent: runs === 1 ? '1 run' : `${runs} runs`,
    remedy:
      searched === undefined
        ? 'use `schism search`'
        : 'allow more runs, or change `bounds` or `options`',
  });
}

/** Adds what the kinds of notes in an unreached `shows` mean, and so which options they need. */
export function withKinds(
  given: Reason,
  { protocol, shows = [] }: Scenario,
  { protocols }: Catalogue,
): Reason {
  if (given.data['goal'] !== SHOWS) return given;
  const lines = Object.entries(protocols.get(protocol)?.create([]).notes ?? {})
    .filter(([kind]) => shows.includes(kind))
    .map(([kind, meaning]) => `\n    ${kind}: ${meaning}`);
  return { ...given, message: given.message + lines.join('') };
}
