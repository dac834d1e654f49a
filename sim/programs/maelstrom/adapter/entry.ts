/** Turns programs and a workload over an adapter into a catalogue entry. */
import type { World } from '../../../engine/index.ts';
import { CLIENT, plannedRequests } from '../../../scenario/index.ts';
import type {
  AdapterWorkload,
  NodeKind,
  ProtocolEntry,
  Scenario,
} from '../../../scenario/index.ts';
import { AdapterSource, asAdapter, withAdapters } from '../../cluster/index.ts';
import { BundleError, programsEntry } from '../../cluster/index.ts';
import type { Cluster, LoadModule } from '../../cluster/index.ts';
import { problemsOf } from '../entry.ts';
import { WorkloadDriver } from './driver.ts';
import { invariantsOf, sparingRemovedNodes } from './invariants.ts';
import { requestsOf } from './plan.ts';
import { testOf, type Test } from './test.ts';
import { writesResume } from './writes-resume.ts';

/** Throws a `BundleError` if a program, the adapter or the workload is invalid. */
export async function adapterEntry(
  config: AdapterWorkload,
  cluster: Cluster,
  load: LoadModule,
): Promise<ProtocolEntry> {
  const { programs, folder } = cluster;
  const clients = programs[CLIENT];
  // The checks of the scenario say why there are no clients.
  if (clients?.run !== CLIENT) return programsEntry(cluster, load);
  const test = testOf(config, programs, new AdapterSource(folder, config.adapter));
  const problems = [...problemsOf(test.settings, folder), ...requestProblems(test)];
  if (problems.length > 0) throw new BundleError(problems.join('\n'));
  const entry = await programsEntry(
    { ...cluster, programs: { ...programs, [CLIENT]: { ...clients, run: config.adapter } } },
    load,
    (spec) =>
      spec.program === CLIENT
        ? asAdapter(spec, test.source, (inside, main) => inside.runAdapter(main, test.needed))
        : spec,
  );
  const protocol = withAdapters(entry.create([]));
  // A shrink changes the requests of the scenario, and keeps this entry.
  const testIn = (scenario: Scenario): Test => ({
    ...test,
    config: scenario.adapter_workload ?? config,
  });
  const requests = plannedRequests((scenario, seed) =>
    requestsOf(testIn(scenario), seed, scenario.duration),
  );
  const ofPrograms = entry.invariants.map((one) =>
    one.id === 'programs/comes-back' ? sparingRemovedNodes(one) : one,
  );
  return {
    ...entry,
    nodeKind: { ...(entry.nodeKind as NodeKind), requests },
    create: () => protocol,
    invariants: [...ofPrograms, ...invariantsOf(test), writesResume],
    configure(given, scenario) {
      const configured = entry.configure?.(given, scenario) ?? given;
      const startup = (world: World): boolean =>
        configured.startup?.(world) === true &&
        (world.driver as WorkloadDriver).advanceStart(world);
      return { ...configured, startup, driver: new WorkloadDriver(testIn(scenario)) };
    },
  };
}

function requestProblems({ config, needed, workload }: Test): string[] {
  return (config.requests ?? []).flatMap(({ body }, i) => {
    const isOperation =
      needed.includes(body.type) && workload.requestShapes.safeParse(body).success;
    if (isOperation || config.commands.includes(body.type)) return [];
    return [`request ${i + 1} is not one of this workload: ${JSON.stringify(body)}`];
  });
}
