/** Whether a test gets the parts of a search that aim at deep bugs: the read probe and outages. */
import { wantsViolation } from '../../evidence/index.ts';
import { PROGRESS_AFTER_LIES } from '../../faults/index.ts';
import { catalogue as builtIns } from '../../load/registry/index.ts';
import { draftOf, type Subject } from '../../load/run/index.ts';
import { expectationOf, nodeKindOf } from '../../scenario/index.ts';
import { LINEARIZABLE, LONG_OUTAGE_US, type AboutWorld } from '../../search/index.ts';

/**
 * Whether one node's answer to a read must be linearizable. A client of the protocol's own may
 * compare several answers. The probe must not pre-empt another violation that the scenario expects.
 */
export function probesReads(subject: Subject, seed: string): boolean {
  const { world, expectation } = subject.prepare(seed);
  if (nodeKindOf(subject).runsPrograms === true) return false;
  const hasUsualClient = world.clients?.protocol === subject.catalogue.defaultClient;
  if (!hasUsualClient && world.protocol.hasOpaqueState !== true) return false;
  const expectsOther =
    expectation.type === 'each' &&
    [...expectation.of].some(([id, outcome]) => outcome === 'violates' && id !== LINEARIZABLE);
  return !expectsOther && world.invariants.some(({ id }) => id === LINEARIZABLE);
}

/** A user's code gets them only on request, because a right backoff may outlast the deadline. */
export function totalOutagesOf({ scenario, catalogue }: Subject): AboutWorld['totalOutages'] {
  if (scenario.programs !== undefined) return undefined;
  const { total_outages: stated, protocol } = scenario;
  if (stated !== undefined) return stated ? 'asked' : undefined;
  const isBuiltIn = catalogue.protocols.get(protocol) === builtIns.protocols.get(protocol);
  return isBuiltIn ? 'default' : undefined;
}

export function outlivesSessions({ scenario, catalogue }: Subject): boolean {
  return catalogue.protocols.get(scenario.protocol)?.outlivesSessions === true;
}

/**
 * Whether a violation after such a lie fails the test, or only warns; the lies are the same. A
 * class with cryptography in plain JavaScript may be right although one breaks it.
 */
export function trustsBorrowedLies({ scenario }: Subject): boolean {
  const { strict, invariants = [] } = scenario;
  if (wantsViolation(expectationOf(scenario))) return true;
  return strict === true || invariants.includes(PROGRESS_AFTER_LIES);
}

export function isLengthStated(subject: Subject): boolean {
  const isStated = draftOf(subject).at('duration') !== undefined;
  return isStated && subject.scenario.duration <= LONG_OUTAGE_US;
}
