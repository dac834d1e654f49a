/** A regression must not inject a fault that its test no longer asks the code to survive. */
import { z } from 'zod';
import { permits, withStalls, type Fault } from '../../faults/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { faultOf, searchedModelOf, USUAL_FAULTS } from '../../scenario/index.ts';

/** A fault that a test names: in its timeline, schedule, random faults or fault model. */
export const statedFault = z.object({
  kind: z.string(),
  node: z.string().optional(),
  forUs: z.int().optional(),
  /** A fault model allows it, and a search without any model injects it too. */
  usual: z.boolean().optional(),
});
type Stated = z.output<typeof statedFault>;

const byNode = (fault: Fault): Stated[] =>
  'nodes' in fault && fault.nodes?.length
    ? fault.nodes.map((node) => ({ kind: fault.kind, node }))
    : [{ kind: fault.kind }];

/** These end a fault, or are none. */
const HARMLESS = ['heal', 'restart', 'resume', 'request'];

function injectedBy(subject: Subject): Stated[] {
  const { faults, schedule, random_faults: random } = subject.scenario;
  const steps = schedule.length === 0 ? [] : subject.prepare('1').steps;
  return [
    ...faults.flatMap((entry) =>
      byNode(faultOf(entry)).map((one) => ({ ...one, ...(entry.for && { forUs: entry.for }) })),
    ),
    ...steps.flatMap((step) => (step.type === 'fault' ? byNode(step.fault) : [])),
    ...(random?.kinds ?? []).map((kind) => ({ kind })),
  ].filter(({ kind }) => !HARMLESS.includes(kind));
}

const CLOCK_STEPS = new Set(['clock', 'clock-bump', 'clock-strobe']);

function statedBy(test: Subject): Stated[] {
  const model = withStalls(searchedModelOf(test.scenario) ?? {});
  const allowed = Object.entries(model).flatMap(([name, nodes]) =>
    nodes.map((node) => ({
      kind: CLOCK_STEPS.has(name) ? 'clock-step' : name,
      node,
      ...(USUAL_FAULTS.some((one) => one === name) && { usual: true }),
    })),
  );
  return [...injectedBy(test), ...allowed];
}

/** A test may name the node by its role, so any entry of the kind counts if none has the node. */
function sourcesOf({ kind, node }: Stated, stated: readonly Stated[]): Stated[] {
  const alike = stated.filter((one) => one.kind === kind);
  const exact = alike.filter((one) => one.node === node);
  return exact.length > 0 ? exact : alike;
}

/** What the test states about the faults of this run. A search without a model adds its own. */
export function statedFor(run: Subject, test: Subject): Stated[] {
  const stated = statedBy(test);
  return [...new Set(injectedBy(run).flatMap((fault) => sourcesOf(fault, stated)))];
}

/** The kind of a fault of the run that the test has dropped or shortened since `before`. */
export function droppedKind(
  run: Subject,
  before: readonly Stated[],
  test: Subject,
): string | undefined {
  const [now, isFree] = [statedBy(test), searchedModelOf(test.scenario) === null];
  const remains = ({ kind, node, forUs = Infinity, usual = false }: Stated) =>
    (usual && isFree) ||
    now.some(
      (one) =>
        one.kind === kind &&
        (one.node ?? node) === (node ?? one.node) &&
        (one.forUs ?? Infinity) >= forUs,
    );
  const dropped = injectedBy(run).find((fault) => {
    const sources = sourcesOf(fault, before);
    return sources.length > 0 && ![fault, ...sources].some(remains);
  });
  return (dropped ?? outsideModel(run, test))?.kind;
}

function outsideModel(run: Subject, test: Subject): Fault | undefined {
  const model = searchedModelOf(test.scenario);
  if (model === null) return undefined;
  // A torn write ends in a crash.
  const crash = [...(model.crash ?? []), ...(model['torn-write'] ?? [])];
  const own = injectedBy(test).map(({ kind }) => kind);
  return run.scenario.faults
    .map(faultOf)
    .find((fault) => !own.includes(fault.kind) && !permits({ ...model, crash }, fault));
}
