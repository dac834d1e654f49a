/**
 * The searches, each with its faults. A bug that one meets at once would hide all others: most
 * services fail SIGTERM, and a service need not be able to start while its database is down.
 */
import type { FaultName } from '../../faults/index.ts';
import type { Flow } from './flows.ts';
import type { Load } from './load.ts';
import type { Project } from './project.ts';

export interface Stage {
  /** The name of its test. */
  readonly title: string;
  readonly faults: { readonly [Kind in FaultName]?: readonly string[] };
  /** Its part of the runs and of the time. */
  readonly weight: number;
  /** Replaces the flows of the other stages. */
  readonly flow?: Flow;
}

export function stagesOf({ apps, standIns }: Project, load: Load): Stage[] {
  const { service, fatal } = load;
  // Only programs that depend on no other one are restarted.
  const leaves = apps.filter(({ name, after }) => name !== service && after.length === 0);
  const others = [...standIns, ...leaves.map(({ name }) => name)];
  const request = fatal?.actions.at(-1)?.step.operation;
  const races = { title: `${service} refuses duplicates that come at once`, faults: {}, weight: 1 };
  return [
    ...(fatal === null
      ? []
      : [
          {
            title: `${service} survives an unexpected ${request}`,
            faults: {},
            weight: 1,
            flow: fatal,
          },
        ]),
    ...(dataChecksOf(load).includes('service/no-duplicate') ? [races] : []),
    others.length === 0
      ? { title: `${service} survives broken connections`, faults: { break: [service] }, weight: 3 }
      : {
          title: `${service} survives failures of ${new Intl.ListFormat('en-GB').format(others)}`,
          faults: { kill: others, crash: others, break: others, stall: others, partition: others },
          weight: 3,
        },
    { title: `${service} shuts down gracefully`, faults: { stop: [service] }, weight: 3 },
  ];
}

/** The ids of the checks that the client's calls turn on. */
export const dataChecksOf = ({ flows, account }: Load): string[] => [
  ...(account?.unique || flows.some(({ kind }) => kind === 'race') ? ['service/no-duplicate'] : []),
  ...(flows.some(({ kind }) => kind === 'keep') ? ['service/no-lost-write'] : []),
];
