/** The mutants of Multi-Paxos, and the protocol with some of them switched on. */
import { chosen, withErrors } from '../../common/index.ts';
import { multiPaxos, type MultiPaxos } from '../index.ts';
import { paperRules } from '../rules.ts';
import { acceptanceMutants } from './acceptance.ts';
import { ballotMutants } from './ballots.ts';
import { AGREEMENT, type MultiPaxosMutant } from './mutant.ts';
import { reconfigurationMutants } from './reconfiguration.ts';
import { recoveryMutants } from './recovery.ts';

export type { MultiPaxosMutant } from './mutant.ts';

/** In the end these errors break agreement; this is what sees them before, and why. */
const beforeAgreement: Readonly<Record<string, string>> = {
  'multi-paxos/promise-kept':
    'Agreement suffers only when a lower ballot makes use of the promise that is broken here.',
  'multi-paxos/monotonic-promise':
    'Agreement suffers only when a lower ballot makes use of the promise that is broken here.',
  'multi-paxos/monotonic-ballot':
    'Agreement suffers only when such an acceptance completes a quorum for another value.',
  'multi-paxos/chosen-by-quorum':
    'Agreement suffers only when another value is chosen where this one has no quorum.',
  'multi-paxos/one-leader-a-ballot':
    'Agreement suffers only when both leaders have proposed and each has a quorum.',
  'multi-paxos/integrity':
    'Agreement suffers when a quorum has taken the other value; the first acceptor is seen here.',
  'multi-paxos/configuration-of-slot':
    'Agreement suffers only when the two configurations choose differently.',
  'multi-paxos/validity':
    'Agreement suffers only when another value has been chosen in the slot to which this one went.',
};

export const multiPaxosMutants: readonly MultiPaxosMutant[] = [
  ...ballotMutants,
  ...recoveryMutants,
  ...acceptanceMutants,
  ...reconfigurationMutants,
].map(withRemark);

function withRemark(mutant: MultiPaxosMutant): MultiPaxosMutant {
  const [first = ''] = mutant.violates;
  const remark = mutant.violates.includes(AGREEMENT) ? beforeAgreement[first] : undefined;
  return remark === undefined ? mutant : { ...mutant, remark };
}

/** Multi-Paxos with the errors of these mutants; the clean protocol for none. Ids must exist. */
export function mutatedMultiPaxos(ids: readonly string[]): MultiPaxos {
  const protocol = multiPaxos(withErrors(paperRules, multiPaxosMutants, ids));
  const durable = chosen(multiPaxosMutants, ids).findLast((mutant) => mutant.durable)?.durable;
  return durable === undefined ? protocol : { ...protocol, durable };
}
