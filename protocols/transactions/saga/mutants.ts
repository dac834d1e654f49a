/** The saga's mutants: one deliberate, documented bug each. */
import { withMutants, type RuleMutant } from '../../common/index.ts';
import { saga, type Saga } from './index.ts';
import { paperRules, type SagaRules } from './rules.ts';

export const sagaMutants: readonly RuleMutant<SagaRules>[] = [
  {
    id: 'saga-step-twice',
    description: 'A step that is resent because its reply was lost is executed twice.',
    violates: ['saga/steps-once', 'history/exactly-once'],
    needs: ['clients', 'loss'],
    minNodes: 1,
    sources: ['Garcia-Molina and Salem 1987, §3', 'Richardson, Microservices Patterns, ch. 4'],
    rules: { isRepeated: (entry) => entry !== undefined && entry.state !== 'done' },
  },
  {
    id: 'saga-undone-in-order',
    description: 'A failed saga compensates its steps from first to last instead of in reverse.',
    violates: ['saga/taken-back-in-reverse'],
    needs: ['clients', 'failures'],
    minNodes: 1,
    sources: ['Garcia-Molina and Salem 1987, §2'],
    rules: { nextToUndo: (done) => done[0] ?? -1 },
  },
  {
    id: 'saga-log-not-forced',
    description:
      'A step starts before the saga is in the saga log, so a crash leaves the saga half done.',
    violates: ['saga/nothing-left-behind'],
    needs: ['clients', 'crash', 'disk'],
    minNodes: 2,
    sources: ['Garcia-Molina and Salem 1987, §4'],
    rules: { logWaitsForDisk: false },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedSaga(ids: readonly string[]): Saga {
  return saga(withMutants(paperRules, sagaMutants, ids));
}
