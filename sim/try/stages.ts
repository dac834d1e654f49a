/**
 * The faults of each search. SIGTERM has a search of its own: most services fail it, which would
 * hide their other bugs, and a service need not be able to start while its database is down.
 */
import type { FaultName } from '../faults/index.ts';
import type { Project } from './project.ts';

export interface Stage {
  /** The name of its test. */
  readonly title: string;
  readonly faults: { readonly [Kind in FaultName]?: readonly string[] };
}

export function stagesOf({ apps, standIns }: Project, service: string): Stage[] {
  // Only programs that depend on no other one are restarted.
  const leaves = apps.filter(({ name, after }) => name !== service && after.length === 0);
  const others = [...standIns, ...leaves.map(({ name }) => name)];
  return [
    others.length === 0
      ? { title: `${service} survives broken connections`, faults: { break: [service] } }
      : {
          title: `${service} survives failures of ${new Intl.ListFormat('en-GB').format(others)}`,
          faults: { kill: others, crash: others, break: others, partition: others },
        },
    { title: `${service} shuts down gracefully`, faults: { stop: [service] } },
  ];
}
