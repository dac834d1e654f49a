/** The gap of a list `invariants` that switches defaults off without saying so. */
import type { Invariant, Tally } from '../engine/index.ts';
import { catalogue } from '../load/registry/index.ts';
import { described, type Reason } from '../reasons/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { outcomesOfRuns } from './outcomes.ts';

type Unlisted = Pick<Invariant, 'id' | 'isOnDemand'>;

/** The defaults that the list has switched off in the runs. */
export function unlistedIn(tally: Readonly<Tally>): Unlisted[] {
  return outcomesOfRuns(tally, 'off')
    .filter(({ cause }) => cause === 'unlisted')
    .map(({ invariant, isOnDemand = false }) => ({ id: invariant, isOnDemand }));
}

/**
 * To name an invariant that is on demand is to require the reports that it waits for. So the lines
 * of the remedy skip those, and a test that takes them over gets no new reason.
 */
export function unlistedGaps(scenario: Scenario, unlisted: readonly Unlisted[]): Reason[] {
  if (unlisted.length === 0 || !hasUsersCode(scenario)) return [];
  const { invariants: named = [], skip = [] } = scenario;
  const needed = unlisted.filter((one) => !one.isOnDemand).map(({ id }) => id);
  const optional = unlisted.filter((one) => one.isOnDemand).map(({ id }) => id);
  const toName = needed.length === 0 ? [] : [lineOf('invariants', [...named, ...needed])];
  const toSkip = optional.length === 0 ? [] : [lineOf('skip', [...skip, ...optional])];
  const count = unlisted.length === 1 ? '1 of them is' : `${unlisted.length} of them are`;
  const message = [
    `the list \`invariants\` replaces the defaults, so ${count} not checked`,
    ...toName.map((line) => `write the whole list, or \`skip\` what you do not want: ${line}`),
    ...toSkip.map(
      (line) => `some need optional reports; name them if your code makes those, or write ${line}`,
    ),
  ].join('\n    ');
  const data = { invariants: [...needed, ...optional], lines: [...toName, ...toSkip] };
  return [described('defaults-unchecked', message, data)];
}

/** A scenario of a built-in protocol often lists only what it sets out to show. */
function hasUsersCode({ protocol, state_machine: machine }: Scenario): boolean {
  return machine !== undefined || !catalogue.protocols.has(protocol);
}

/** It is valid in YAML and in JavaScript. */
function lineOf(key: string, ids: readonly string[]): string {
  const quoted = ids.map((id) => (/^[\w/.-]+$/.test(id) ? `'${id}'` : JSON.stringify(id)));
  return `${key}: [${quoted.join(', ')}]`;
}
