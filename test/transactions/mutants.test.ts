/** The checks of the protocols of transactions can fail: each has a mutant that it catches. */
import { expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { mutantScenario } from '../../sim/load/registry/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { finds } from '../helpers/finds.ts';
import { errors } from '../helpers/mutant-trial.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

const names = ['two-phase-commit', 'three-phase-commit', 'commit-over-raft', 'percolator', 'saga'];
const entries = [...catalogue.protocols.values()].filter(({ name }) => names.includes(name));

test('every invariant has a mutant', () => {
  const violated = entries.flatMap(({ mutants }) => mutants.flatMap(({ violates }) => violates));
  const ids = entries.flatMap(({ invariants, unpromised = [] }) =>
    [...invariants, ...unpromised].map(({ id }) => id),
  );
  expect(ids.filter((id) => !violated.includes(id))).toEqual([]);
});

test('a retry after a crash is executed twice unless the response is logged', () => {
  // With seed 44, the client's first transaction appends to one key.
  const text = `protocol: two-phase-commit
options: { shards: [n1] }
cluster_config: { nodes: 2 }
disk: { sync_ms: 0 }
workload: { clients: 1, operations: list-append, limit: 10 }
invariants: [history/exactly-once]
schedule:
  - fire c1 invoke
  - deliver n2<-c1 txn
  - deliver n1<-n2 Execute
  - deliver n2<-n1 Executed
  - deliver n1<-n2 Prepare
  - deliver n2<-n1 Prepared
  - drop c1<-n2 ok
  - crash n2
  - restart n2
`;
  expect(runText(text, '44').violation).toBeNull();
  const mutated = runText(`${text}mutants: [2pc-response-not-logged]\nexpect: violates`, '44');
  expect(mutated.violation?.invariant).toBe('history/exactly-once');
});

slow.each([
  ['2pl-younger-waits', 'transactions/progress'],
  ['2pc-active-in-backoff', 'transactions/progress'],
  ['3pc-pre-committed-aborts', 'transactions/atomicity'],
  ['3pc-uncertain-waits', 'transactions/non-blocking'],
  ['txn-retry-runs-again', 'transactions/one-fate'],
  ['txn-reads-take-no-locks', 'transactions/answer-is-committed'],
  ['txn-commit-never-forgotten', 'transactions/commit-is-forgotten'],
  ['txn-holder-never-aborted', 'transactions/no-lock-blocks'],
  ['percolator-reads-not-locked', 'history/linearizable'],
  ['percolator-intent-ignored', 'history/exactly-once'],
  ['percolator-locks-never-expire', 'percolator/progress'],
  ['saga-first-step-stays', 'saga/all-or-nothing'],
  ['saga-undo-changes-nothing', 'saga/values-restored'],
  ['saga-restores-undone-write', 'saga/values-restored'],
  ['saga-not-resumed', 'saga/progress'],
])('the default search finds that %s violates %s (seed 1)', (id, invariant) => {
  const mutant = errors.find((one) => one.id === id);
  const entry = catalogue.protocols.get(mutant?.protocol ?? '');
  if (mutant === undefined || entry === undefined) throw new Error(`there is no mutant ${id}`);
  const mutated = subject({ ...mutantScenario(mutant, entry), invariants: [invariant] });
  // The mean is that of the rarest, percolator-intent-ignored.
  expect(finds(searchOf(mutated, { seed: '1' }), { meanRuns: 300 }).violation.invariant).toBe(
    invariant,
  );
});
