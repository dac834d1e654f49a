/** Applies the fault model that a search or a shrink must respect. */
import { UsageError } from '../support/io/index.ts';
import { subjectOf, type Subject } from '../load/run/index.ts';
import { editScenario, resolveFaults, statedFaults } from '../scenario/index.ts';
import { shapeProblems, type StatedFaults } from '../scenario/index.ts';

/** Replaces the subject's fault model. `place` names the option in error messages. */
export function withFaultModel(subject: Subject, stated: unknown, place: string): Subject {
  const { scenario, catalogue } = subject;
  const { programs, cluster_config: cluster, protocol } = scenario;
  const versions = catalogue.protocols.get(protocol)?.create([]).versions;
  const { data } = statedFaults.safeParse(stated);
  const problems =
    data === undefined
      ? shapeProblems(statedFaults, stated)
      : resolveFaults(data, { programs, nodes: cluster.nodes, versions }).problems;
  if (data !== undefined && problems.length === 0) return withAllowed(subject, data);
  throw new UsageError(problems.map(({ message }) => `${place}: ${message}`).join('\n'));
}

const undrawn = new WeakMap<Subject, Subject>();

/** A single run generates faults from the model in `faults`. A search injects its own instead. */
export function withoutDrawnFaults(subject: Subject): Subject {
  const { drawsFaults, allowed_faults: stated = [] } = subject.scenario;
  if (drawsFaults !== true) return subject;
  const known = undrawn.get(subject) ?? withAllowed(subject, stated);
  undrawn.set(subject, known);
  return known;
}

function withAllowed(subject: Subject, stated: StatedFaults): Subject {
  const text = editScenario(subject.text, [
    ...(subject.scenario.drawsFaults ? [{ path: ['faults'], value: undefined }] : []),
    { path: ['allowed_faults'], value: stated },
  ]);
  return subjectOf(text, subject.file, subject.catalogue);
}
