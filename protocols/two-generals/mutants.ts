/** Mutants in which a general attacks without certainty. */
import { withMutants, type RuleMutant } from '../common/index.ts';
import { paperRules, twoGenerals, type GeneralsRules, type TwoGenerals } from './index.ts';

export const generalsMutants: readonly RuleMutant<GeneralsRules>[] = [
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
];

export function mutatedTwoGenerals(ids: readonly string[]): TwoGenerals {
  return twoGenerals(withMutants(paperRules, generalsMutants, ids));
}
