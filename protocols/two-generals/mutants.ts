/** Mutants in which a general attacks without certainty, or never decides. */
import { withMutants, type RuleMutant } from '../common/index.ts';
import { paperRules, twoGenerals, type AllRules, type TwoGenerals } from './index.ts';

export const generalsMutants: readonly RuleMutant<AllRules>[] = [
  {
    id: 'general-trusts-his-messenger',
    description: 'A general assumes that the attack is agreed as soon as he has confirmed it.',
    violates: ['two-generals/agreement'],
    needs: ['loss'],
    minNodes: 2,
    sources: ['Gray 1978, §5.8.3.3.1 (the two generals paradox)'],
    rules: { isCertain: (heard) => heard >= 1 },
    script: {
      nodes: 2,
      steps: ['deliver n2<-n1 Messenger', 'drop n1<-n2 Messenger', 'fire n2 dawn', 'fire n1 dawn'],
    },
  },
  {
    id: 'general-oversleeps',
    description: 'A general who restarts during the night no longer waits for dawn.',
    violates: ['two-generals/liveness'],
    needs: ['crash'],
    minNodes: 2,
    sources: ['Gray 1978, §5.8.3.3.1 (a protocol of fixed length)'],
    rules: { wakesAfterRestart: false },
  },
];

export function mutatedTwoGenerals(ids: readonly string[]): TwoGenerals {
  return twoGenerals(withMutants<AllRules>(paperRules, generalsMutants, ids));
}
