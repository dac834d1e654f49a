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
  {
    id: 'saga-first-step-stays',
    description: 'A failed saga compensates all of its steps but the first.',
    violates: ['saga/all-or-nothing', 'history/exactly-once'],
    needs: ['clients', 'failures'],
    minNodes: 1,
    sources: ['Garcia-Molina and Salem 1987, §2'],
    rules: { nextToUndo: (done) => (done.length > 1 ? paperRules.nextToUndo(done) : -1) },
  },
  {
    id: 'saga-undo-changes-nothing',
    description: 'A shard records a compensation, but leaves the value as it is.',
    violates: ['saga/values-restored', 'history/exactly-once'],
    needs: ['clients', 'failures'],
    minNodes: 1,
    sources: ['Garcia-Molina and Salem 1987, §2'],
    rules: { compensates: false },
  },
  {
    id: 'saga-restores-undone-write',
    description: 'A compensation restores a value whose own write has been compensated meanwhile.',
    violates: ['saga/values-restored'],
    needs: ['writes'],
    minNodes: 2,
    sources: ['Schism 0.12.0'],
    rules: { followsWrites: false },
    script: {
      nodes: 2,
      options: { placement: { x: 'n1', y: 'n2' } },
      steps: [
        // Both sagas write x, and both fail, because y is not a list.
        'request n2 put key=y value=0',
        'request n1 txn ops=w:x:1,append:y:1',
        'request n1 txn ops=w:x:2,append:y:2',
        'deliver n2<-n1 Do',
        'deliver n1<-n2 Failed',
        'deliver n2<-n1 Do',
        'deliver n1<-n2 Failed',
      ],
    },
  },
  {
    id: 'saga-cleared-list-lost',
    description:
      'A write of null is not compensated after an append to its key, so the earlier list is lost.',
    violates: ['saga/values-restored'],
    needs: ['clears'],
    minNodes: 1,
    sources: ['Schism 0.12.0'],
    rules: { restoresClearedList: false },
    script: {
      nodes: 1,
      steps: [
        'request n1 put y 0',
        'request n1 txn ops=append:x:7',
        // The saga replaces the list, and then fails, because y is not a list.
        'request n1 txn ops=w:x,append:x:1,append:y:1',
      ],
    },
  },
  {
    id: 'saga-not-resumed',
    description:
      'A restarted orchestrator continues the sagas of its log only when a new one begins.',
    violates: ['saga/progress'],
    needs: ['clients', 'crash'],
    minNodes: 2,
    sources: ['Garcia-Molina and Salem 1987, §4'],
    rules: { resumes: false },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedSaga(ids: readonly string[]): Saga {
  return saga(withMutants(paperRules, sagaMutants, ids));
}
