/** Applies the fault model that a search or a shrink must respect. */
import { UsageError } from '../../support/io/index.ts';
import { changed, perSubject, type Subject } from '../../load/run/index.ts';
import {
  removing,
  removingOutages,
  resolveFaults,
  setting,
  shapeProblems,
  statedFaults,
} from '../../scenario/index.ts';
import type { StatedFaults } from '../../scenario/index.ts';

/** Replaces the subject's fault model. `place` names the option in error messages. */
export function withFaultModel(subject: Subject, stated: unknown, place: string): Subject {
  const { scenario, catalogue } = subject;
  const { programs, cluster_config: cluster, protocol } = scenario;
  const versions = catalogue.protocols.get(protocol)?.create([]).versions;
  const clients = scenario.workload?.clients;
  const { data } = statedFaults.safeParse(stated);
  const problems =
    data === undefined
      ? shapeProblems(statedFaults, stated)
      : resolveFaults(data, { programs, nodes: cluster.nodes, versions, clients }).problems;
  if (data !== undefined && problems.length === 0) return withAllowed(subject, data);
  throw new UsageError(problems.map(({ message }) => `${place}: ${message}`).join('\n'));
}

/** A single run generates faults from the model in `faults`. A search injects its own instead. */
export const withoutDrawnFaults = perSubject((subject): Subject => {
  const { drawsFaults, allowed_faults: stated = [] } = subject.scenario;
  return drawsFaults ? withAllowed(subject, stated) : subject;
});

function withAllowed(subject: Subject, stated: StatedFaults): Subject {
  const drawn = subject.scenario.drawsFaults
    ? removing('faults')
    : removingOutages(subject.scenario);
  return changed(subject, [...drawn, ...setting({ allowed_faults: stated })]);
}
