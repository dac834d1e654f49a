/** Turns programs and the workload `replicas` into a catalogue entry. */
import type { World } from '../../engine/index.ts';
import { NEWCOMER, plannedRequests, REPLICA } from '../../scenario/index.ts';
import type { AdapterWorkload, NodeKind, ProtocolEntry, Scenario } from '../../scenario/index.ts';
import { AdapterSource, asAdapter, BundleError } from '../cluster/index.ts';
import { programsEntry, withAdapters } from '../cluster/index.ts';
import type { Cluster, LoadModule, NodeSpec } from '../cluster/index.ts';
import { ReplicasDriver } from './driver.ts';
import { replicasConverge } from './invariant.ts';
import { requestProblems, requestsOf } from './plan.ts';
import { settingsOf, testOf, type Test } from './test.ts';

/** Throws a `BundleError` if a program, the adapter or the workload is invalid. */
export async function replicasEntry(
  config: AdapterWorkload,
  cluster: Cluster,
  load: LoadModule,
): Promise<ProtocolEntry> {
  const { programs, folder } = cluster;
  const { [REPLICA]: replica, [NEWCOMER]: newcomer } = programs;
  // The checks of the scenario say why there are no replicas.
  if (replica?.run !== REPLICA || newcomer === undefined) return programsEntry(cluster, load);
  const test = testOf(config, programs, new AdapterSource(folder, config.adapter));
  const problems = requestProblems(test);
  if (!test.source.isModule) {
    problems.push('workload.adapter: replicas need a JavaScript or TypeScript module without #!');
  }
  if (problems.length > 0) throw new BundleError(problems.join('\n'));
  const run = config.adapter;
  const adapters = { [REPLICA]: { ...replica, run }, [NEWCOMER]: { ...newcomer, run } };
  const entry = await programsEntry(
    { ...cluster, programs: { ...programs, ...adapters } },
    load,
    (spec) => (Object.hasOwn(adapters, spec.program) ? asReplica(spec, test) : spec),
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
  return {
    ...entry,
    nodeKind: { ...(entry.nodeKind as NodeKind), requests },
    create: () => protocol,
    invariants: [...entry.invariants, replicasConverge],
    configure(given, scenario) {
      const configured = entry.configure?.(given, scenario) ?? given;
      const startup = (world: World): boolean => {
        const driver = world.driver as ReplicasDriver;
        const areServersReady = driver.phase !== 'start' || configured.startup?.(world) === true;
        return areServersReady && driver.advanceStart(world);
      };
      return { ...configured, startup, driver: new ReplicasDriver(testIn(scenario)) };
    },
  };
}

function asReplica(spec: NodeSpec, test: Test): NodeSpec {
  const settings = settingsOf(test, spec.id);
  const node = asAdapter(spec, test.source, (inside, main) => inside.runReplica(main, settings));
  return {
    ...node,
    pipe(state, text, effects) {
      node.pipe?.(state, text, effects);
      // The first edit quotes it if it fails. A reply has the mark, and begins with a line break.
      if (!text.startsWith('\n')) state.lastLine = text.trim();
    },
  };
}
