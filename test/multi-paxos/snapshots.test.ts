/** Cases in which a snapshot hides a step from the invariants. */
import { expect, test } from 'vitest';
import { multiPaxosMutants } from '../../protocols/multi-paxos/mutants/index.ts';
import { GeneratedScenario } from '../../sim/frontends/property/index.ts';
import { scripted, violated } from './scripts.ts';

test('a value that is chosen and in a snapshot within one event has been chosen (seed 1)', () => {
  const run = new GeneratedScenario(
    `name: the last acceptance comes when a full disk has room again
protocol: multi-paxos
cluster_config: { nodes: 2 }
options: { snapshot_threshold: 1 }
disk: { sync_ms: 0 }
schedule:
  - fire n2 election
  - deliver n1<-n2 Prepare
  - deliver n2<-n1 Promised
  - request n2 get key=k1
  - { disk: { nodes: [n2], problem: full } }
  - deliver n1<-n2 Accept
  - deliver n2<-n1 Accepted
  - request n2 put key=k1 value=102
  - deliver n1<-n2 Accept
  - deliver n2<-n1 Accepted
  - heal all
  - deliver n2 disk
  - deliver n1<-n2 Learn ballot=1.n2 slot=2
after_schedule: stop
`,
    '1',
  );
  expect(run.run.script).toBeNull();
  expect(run.violation).toBeNull();
});

test('a configuration counts even if compacted before it is seen as chosen (seed 1)', () => {
  const run = new GeneratedScenario(
    `name: the only acceptor chooses its successor and forgets the slot within one event
protocol: multi-paxos
cluster_config: { nodes: 2 }
options: { proposers: [n1], acceptors: [n1], learners: [n1], window: 2, snapshot_threshold: 2 }
disk: { sync_ms: 0 }
schedule:
  - fire n1 election
  - request n1 change-membership add=n2 remove=n1
  - deliver n2<-n1 Prepare
  - deliver n1<-n2 Promised
  - request n1 put x 1
  - deliver n2<-n1 Accept
  - deliver n1<-n2 Accepted
after_schedule: stop
`,
    '1',
  );
  expect(run.run.script).toBeNull();
  expect(run.violation).toBeNull();
});

test('a configuration counts for what is stored in the event that chooses it (seed 1)', () => {
  const run = new GeneratedScenario(
    `name: the only acceptor works off its queue, up to a slot in which others choose something else
protocol: multi-paxos
cluster_config: { nodes: 3 }
options: { acceptors: [n1, n2], window: 1 }
disk: { sync_ms: 0 }
schedule:
  - fire n1 election
  - deliver n2<-n1 Prepare
  - deliver n1<-n2 Promised
  - request n1 change-membership remove=n2
  - deliver n2<-n1 Accept
  - deliver n1<-n2 Accepted
  - { disk: { nodes: [n1], problem: full } }
  - request n1 put x 1
  - request n1 change-membership add=n2,n3
  - request n1 put x 2
  - heal all
  - deliver n1 disk
  - deliver n2<-n1 Learn ballot=1.n1 slot=1
  - deliver n2<-n1 Learn ballot=1.n1 slot=2
  - deliver n2<-n1 Learn ballot=1.n1 slot=3
  - fire n2 election
  - deliver n3<-n2 Prepare
  - deliver n2<-n3 Promised
  - request n2 put x 3
  - deliver n3<-n2 Accept
after_schedule: stop
`,
    '1',
  );
  expect(run.run.script).toBeNull();
  expect(run.violation).toBeNull();
});

test('a value that is proposed and compacted within one event has been proposed', () => {
  const options = { accept_quorum: 1, prepare_quorum: 2, snapshot_threshold: 1 };
  const world = scripted(2, options, [
    'fire n1 election',
    'deliver n2<-n1 Prepare',
    'deliver n1<-n2 Promised',
    'request n1 put x 1',
    'deliver n2<-n1 Accept',
  ]);
  expect(violated(world)).toBeNull();
});

test.each([
  ['paxos-accept-not-persisted', 'multi-paxos/chosen-by-quorum'],
  ['paxos-quorums-stop-overlapping', 'multi-paxos/agreement'],
  ['paxos-apply-out-of-order', 'multi-paxos/log-prefix'],
])('a snapshot of every slot does not hide %s', (id, invariant) => {
  const script = multiPaxosMutants.find((one) => one.id === id)?.script;
  const options = { ...script?.options, snapshot_threshold: 1 };
  const world = scripted(3, options, [...(script?.steps ?? [])], { mutants: [id] });
  expect(violated(world)).toBe(invariant);
});

test('a second value in a slot is found if only a snapshot shows it', () => {
  const options = { prepare_quorum: 1, accept_quorum: 1, snapshot_threshold: 1 };
  const steps = [
    'fire n1 election',
    'request n1 put x 1',
    'fire n2 election',
    'request n2 put x 2',
  ];
  const world = scripted(2, options, steps, { beyond_tolerance: true });
  expect(violated(world)).toBe('multi-paxos/agreement');
});
