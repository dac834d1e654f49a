/**
 * The searches, each with its faults. A bug that one meets at once would hide all others: most
 * services fail SIGTERM, and a service need not be able to start while its database is down.
 */
import type { FaultName } from '../../faults/index.ts';
import { USUAL_FAULTS } from '../../scenario/index.ts';
import type { Flow } from './flows.ts';
import type { Load } from './load.ts';
import type { Project } from './project.ts';

export interface Stage {
  /** The name of its test. */
  readonly title: string;
  readonly faults: { readonly [Kind in FaultName]?: readonly string[] };
  readonly runs: number;
  /** Replaces the flows of the other stages. */
  readonly flow?: Flow;
}

export function stagesOf({ apps, standIns }: Project, load: Load, runs: number): Stage[] {
  const { service, fatal } = load;
  // Only programs that depend on no other one are restarted.
  const leaves = apps.filter(({ name, after }) => name !== service && after.length === 0);
  const others = [...standIns, ...leaves.map(({ name }) => name)];
  const request = fatal?.actions.at(-1)?.step.operation;
  const all: (Omit<Stage, 'runs'> & { readonly weight: number })[] = [];
  const add = (weight: number, claim: string, faults: Stage['faults'] = {}, flow?: Flow) =>
    all.push({ title: `${service} ${claim}`, weight, faults, ...(flow && { flow }) });
  if (fatal !== null) add(1, `survives an unexpected ${request}`, {}, fatal);
  if (dataChecksOf(load).includes('service/no-duplicate'))
    add(1, 'refuses duplicates that come at once');
  // The clock of a dependency is none of the service's business.
  const kinds = [...USUAL_FAULTS.filter((kind) => kind !== 'clock'), 'stall'];
  const outages = Object.fromEntries(kinds.map((kind) => [kind, others]));
  if (others.length === 0) add(3, 'survives broken connections', { break: [service] });
  else add(3, `survives failures of ${new Intl.ListFormat('en-GB').format(others)}`, outages);
  add(1, 'survives a restart', { kill: [service] });
  add(2, 'shuts down gracefully', { stop: [service] });
  const weightOf = (n: number) => all.slice(0, n).reduce((sum, { weight }) => sum + weight, 0);
  const runsOf = (n: number) => Math.round((runs * weightOf(n)) / weightOf(all.length));
  return all.map((stage, i) => ({ ...stage, runs: Math.max(1, runsOf(i + 1) - runsOf(i)) }));
}

/** The ids of the checks that the client's calls turn on. */
export const dataChecksOf = ({ flows, account }: Load): string[] => [
  ...(account?.unique || flows.some(({ kind }) => kind === 'race') ? ['service/no-duplicate'] : []),
  ...(flows.some(({ kind }) => kind === 'keep') ? ['service/no-lost-write'] : []),
];
