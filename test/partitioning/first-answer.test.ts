/** A read of the ring must return the newest version of its quorum. */
import { expect, test } from 'vitest';
import { runText } from '../helpers/scenario-run.ts';

/** n3 holds only the unconfirmed write of c2 when it coordinates the read of c1. */
const SCENARIO = `protocol: consistent-hashing
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
workload: { clients: 2, operations: map }
invariants: [consistent-hashing/reads-see-confirmed]
schedule:
  - fire n1 gossip
  - deliver n2<-n1 Handover
  - c1 invoke
  - c2 invoke
  - fire c2 timeout
  - fire c2 retry
  - deliver n3<-c2 put seq=1 key=k1 value=2 attempt=2
  - fire c1 timeout
  - fire c1 retry
  - fire c1 timeout
  - fire c1 retry
  - deliver n2<-c1 put seq=1 key=k1 value=1 attempt=3
  - fire c2 timeout
  - fire c2 retry
  - fire c2 timeout
  - fire c2 retry
  - fire c2 timeout
  - fire c2 retry
  - fire c2 timeout
  - deliver n1<-n2 Store
  - deliver n2<-n1 Stored
  - deliver c1<-n2 ok
  - c1 invoke
  - deliver n3<-c1 get
  - deliver n1<-n3 Fetch
  - deliver n3<-n1 Fetched
  - deliver c1<-n3 ok
after_schedule: stop
`;

test('a read that takes its first answer misses a confirmed write', () => {
  const right = runText(SCENARIO, 'run/0');
  expect(right.violation ?? right.finish()).toBeNull();
  const wrong = runText(`${SCENARIO}mutants: [ring-first-answer]\nexpect: violates`, 'run/0');
  expect((wrong.violation ?? wrong.finish())?.invariant).toBe(
    'consistent-hashing/reads-see-confirmed',
  );
});
