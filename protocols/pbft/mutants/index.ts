/** The PBFT mutants, and the protocol with some of them switched on. */
import { withErrors } from '../../common/index.ts';
import { pbft, type Pbft } from '../index.ts';
import { paperRules, type PbftRules } from '../rules.ts';
import { clientMutants } from './clients.ts';
import { liarMutants } from './liars.ts';
import { lyingViewChangeMutants } from './lying-view-changes.ts';
import { CHECKPOINTS, COMMITTED, KEPT, NEW_VIEW, type PbftMutant } from './mutant.ts';
import { normalCaseMutants } from './normal-case.ts';
import { tentativeMutants } from './tentative.ts';
import { viewChangeMutants } from './view-changes.ts';

export type { PbftMutant } from './mutant.ts';

/** In the end these errors break agreement or stop the cluster; what sees them before, and why. */
const beforeTheEnd: Readonly<Record<string, string>> = {
  [COMMITTED]:
    'Agreement suffers only when a later view puts another request where this one had no quorum.',
  [NEW_VIEW]:
    'The wrong beginning of a view is seen at once; replicas differ, or wait in vain, only later.',
  [KEPT]: 'Nothing is lost before a view change needs the certificate that is gone.',
  [CHECKPOINTS]: 'Each number still has one request everywhere; it is the states that differ.',
  'pbft/prepared-unique':
    'Agreement suffers only when a later view begins with the certificate that should not exist.',
  'pbft/within-watermarks':
    'The cluster stops only when the numbers below the one that was accepted stay empty.',
  'pbft/stable-checkpoint':
    'The cluster stops only when those who have this state fail before others have fetched it.',
};

export const pbftMutants: readonly PbftMutant[] = [
  ...normalCaseMutants,
  ...viewChangeMutants,
  ...liarMutants,
  ...lyingViewChangeMutants,
  ...clientMutants,
  ...tentativeMutants,
].map(withRemark);

function withRemark(mutant: PbftMutant): PbftMutant {
  const remark = mutant.remark ?? beforeTheEnd[mutant.violates[0] ?? ''];
  return remark === undefined ? mutant : { ...mutant, remark };
}

/** PBFT with the errors of these mutants; the clean protocol for none. Ids must exist. */
export function mutatedPbft(ids: readonly string[]): Pbft {
  return pbft(mutatedRules(ids));
}

/** The rules with the errors of these mutants. */
export function mutatedRules(ids: readonly string[]): PbftRules {
  return withErrors(paperRules, pbftMutants, ids);
}
