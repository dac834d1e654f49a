/** Whether a test gets the parts of a search that aim at deep bugs: the read probe and faults. */
import type { ExtraFault } from '../../faults/index.ts';
import { draftOf, type Subject } from '../../load/run/index.ts';
import { classKind, nodeKindOf } from '../../scenario/index.ts';
import { LINEARIZABLE, LONG_OUTAGE_US } from '../../search/index.ts';

/**
 * Whether one node's answer to a read must be linearizable. A client of the protocol's own may
 * compare several answers. The probe must not pre-empt another violation that the scenario expects.
 */
export function probesReads(subject: Subject, seed: string): boolean {
  const { world, expectation } = subject.prepare(seed);
  if (nodeKindOf(subject).runsPrograms === true) return false;
  const hasUsualClient = world.clients?.protocol === subject.catalogue.defaultClient;
  if (!hasUsualClient && world.protocol.isClass !== true) return false;
  const expectsOther =
    expectation.type === 'each' &&
    [...expectation.of].some(([id, outcome]) => outcome === 'violates' && id !== LINEARIZABLE);
  return !expectsOther && world.invariants.some(({ id }) => id === LINEARIZABLE);
}

/** A right backoff may outlast a deadline, so a protocol must declare that it tolerates them. */
export function hasTotalOutages(subject: Subject): boolean {
  const { scenario, catalogue } = subject;
  if (scenario.programs !== undefined) return false;
  const { total_outages: stated, protocol } = scenario;
  const isDeclared = catalogue.protocols.get(protocol)?.tolerates?.includes('total-outages');
  return stated ?? (isDeclared === true || hasFaultsOfClass(subject));
}

export function extraFaultsOf(subject: Subject): ExtraFault[] {
  const { extra_faults: stated = [], programs } = subject.scenario;
  if (programs !== undefined) return [];
  return hasFaultsOfClass(subject) ? [...new Set([...stated, 'cut-broadcast' as const])] : stated;
}

/** A class gets outages and cut broadcasts, unless its test says which faults it tolerates. */
function hasFaultsOfClass(subject: Subject): boolean {
  const {
    faults,
    schedule,
    random_faults: random,
    allowed_faults: model,
    bounds,
  } = subject.scenario;
  const isStated = faults.length + schedule.length > 0 || (random ?? model ?? bounds) !== undefined;
  return nodeKindOf(subject) === classKind && !isStated;
}

export function outlivesSessions({ scenario, catalogue }: Subject): boolean {
  return catalogue.protocols.get(scenario.protocol)?.outlivesSessions === true;
}

export function isLengthStated(subject: Subject): boolean {
  const isStated = draftOf(subject).at('duration') !== undefined;
  return isStated && subject.scenario.duration <= LONG_OUTAGE_US;
}
