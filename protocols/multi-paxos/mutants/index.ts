/** The Multi-Paxos mutants, and the protocol with some of them applied. */
import { mutantsById, withMutants } from '../../common/index.ts';
import type { MultiPaxos } from '../index.ts';
import { acceptanceMutants } from './acceptance.ts';
import { ballotMutants } from './ballots.ts';
import { correctedChangeMutants } from './corrected-changes.ts';
import { correctedLeaseMutants } from './corrected-leases.ts';
import { AGREEMENT, type MultiPaxosMutant } from './mutant.ts';
import { reconfigurationMutants } from './reconfiguration.ts';
import { recoveryMutants } from './recovery.ts';
import { multiPaxos } from './switched.ts';
import { paperRules, type GivenRules } from './switches.ts';

/** These invariants fire before agreement is violated. Each remark explains why. */
const beforeAgreement: Readonly<Record<string, string>> = {
  'multi-paxos/promise-kept':
    'Agreement is violated only later, when a lower ballot exploits the broken promise.',
  'multi-paxos/monotonic-promise':
    'Agreement is violated only later, when a lower ballot exploits the broken promise.',
  'multi-paxos/monotonic-ballot':
    'Agreement is violated only later, when such an acceptance completes a quorum for a ' +
    'different value.',
  'multi-paxos/chosen-by-quorum':
    'Agreement is violated only later, when a different value is chosen in the same slot.',
  'multi-paxos/one-leader-a-ballot':
    'Agreement is violated only later, when both leaders propose and each gets a quorum.',
  'multi-paxos/integrity':
    'Agreement is violated once a quorum accepts the other value. This invariant catches the ' +
    'first acceptor.',
  'multi-paxos/configuration-of-slot':
    'Agreement is violated only later, when the two configurations choose different values.',
  'multi-paxos/validity':
    'Agreement is violated only if a different value was chosen in the slot that this one ' +
    'moved to.',
};

export const multiPaxosMutants: readonly MultiPaxosMutant[] = [
  ...ballotMutants,
  ...recoveryMutants,
  ...acceptanceMutants,
  ...reconfigurationMutants,
  ...correctedChangeMutants,
  ...correctedLeaseMutants,
].map(withRemark);

function withRemark(mutant: MultiPaxosMutant): MultiPaxosMutant {
  const [first = ''] = mutant.violates;
  const remark = mutant.violates.includes(AGREEMENT) ? beforeAgreement[first] : undefined;
  return remark === undefined ? mutant : { ...mutant, remark };
}

/** Multi-Paxos with the given mutants applied. Every id must exist. */
export function mutatedMultiPaxos(ids: readonly string[]): MultiPaxos {
  let protocol = multiPaxos(withMutants<GivenRules>(paperRules, multiPaxosMutants, ids));
  for (const { durable = protocol.durable, wrap } of mutantsById(multiPaxosMutants, ids)) {
    protocol = { ...(wrap?.(protocol) ?? protocol), durable };
  }
  return protocol;
}
