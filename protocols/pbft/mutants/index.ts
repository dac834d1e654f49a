/** The PBFT mutants, and the protocol with some of them applied. */
import { mutantsById, withMutants } from '../../common/index.ts';
import type { Pbft } from '../index.ts';
import { clientMutants } from './clients.ts';
import { correctedMutants } from './corrected.ts';
import { correctedStallMutants } from './corrected-stalls.ts';
import { byzantineMutants } from './byzantine.ts';
import { byzantineViewChangeMutants } from './byzantine-view-changes.ts';
import { CHECKPOINTS, COMMITTED, KEPT, NEW_VIEW, type PbftMutant } from './mutant.ts';
import { normalCaseMutants } from './normal-case.ts';
import { paperRules, pbft, type GivenRules } from './switches.ts';
import { tentativeMutants } from './tentative.ts';
import { viewChangeMutants } from './view-changes.ts';

/** These invariants fire before agreement or liveness is violated. Each remark explains why. */
const earlyWarningRemarks: Readonly<Record<string, string>> = {
  [COMMITTED]:
    'Agreement is violated only when a later view assigns this sequence number to a different ' +
    'request.',
  [NEW_VIEW]:
    'The invariant catches the invalid new view immediately. Replicas would diverge or stall ' +
    'only later.',
  [KEPT]: 'Nothing is lost until a view change needs the discarded certificate.',
  [CHECKPOINTS]:
    'All replicas still execute the same request at each sequence number, but their states differ.',
  'pbft/prepared-unique':
    'Agreement is violated only when a later view starts from the certificate that should not ' +
    'exist.',
  'pbft/within-watermarks':
    'The cluster stalls only if the sequence numbers below the accepted one stay empty.',
  'pbft/stable-checkpoint':
    'The cluster stalls only if the replicas that have this state fail before others fetch it.',
};

export const pbftMutants: readonly PbftMutant[] = [
  ...normalCaseMutants,
  ...viewChangeMutants,
  ...byzantineMutants,
  ...byzantineViewChangeMutants,
  ...clientMutants,
  ...tentativeMutants,
  ...correctedMutants,
  ...correctedStallMutants,
].map(withRemark);

function withRemark(mutant: PbftMutant): PbftMutant {
  const remark = mutant.remark ?? earlyWarningRemarks[mutant.violates[0] ?? ''];
  return remark === undefined ? mutant : { ...mutant, remark };
}

/** PBFT with the given mutants applied. Every id must exist. */
export function mutatedPbft(ids: readonly string[]): Pbft {
  return mutantsById(pbftMutants, ids).reduce(
    (protocol, { wrap }) => wrap?.(protocol) ?? protocol,
    pbft(withMutants<GivenRules>(paperRules, pbftMutants, ids)),
  );
}
