/** What is kept of a violating run. */
import { expect, test } from 'vitest';
import { timed, World } from '../../sim/engine/index.ts';
import { shrinkRequestOf } from '../../sim/shrink/request.ts';
import { recordFailure } from '../../sim/pipeline/save/record.ts';
import { begin } from '../../sim/play/begin.ts';
import { subject } from '../../sim/load/run/subject.ts';
import { scheduleOf } from '../../sim/shrink/steps/index.ts';

const halves = { protocol: 'raft', disk: { sync_ms: 0 }, mutants: ['quorum-half'] };

test('a request that names a node which the smaller cluster lacks is no reason to fail', () => {
  const cluster = (nodes: number) => ({ ...halves, cluster_config: { nodes } });
  const scripted = subject({
    ...cluster(4),
    seed: 1,
    schedule: [
      'fire n1 election',
      'deliver n2<-n1 RequestVote',
      'deliver n1<-n2 RequestVoteReply',
      { request: { node: 'n1', type: 'change-membership', remove: 'n4' } },
      'fire n3 election',
      'deliver n4<-n3 RequestVote',
      'deliver n3<-n4 RequestVoteReply',
    ],
    after_schedule: 'stop',
    expect: 'violates',
  });
  const { world, steps, failure } = begin(scripted, '1');
  expect(failure).toBeNull();
  const { violation } = world;
  if (violation === null) throw new Error('half of the servers elect a leader each');
  const plain = subject(cluster(4));
  const caught = { subject: plain, seed: '1', steps, violation, atEnd: false };
  const { variant } = shrinkRequestOf(caught);
  expect(recordFailure({ failure: caught, shrunk: null })?.hasSchedule).toBe(true);
  // In words of three servers there is no n4 to be removed.
  const ofThree = { ...caught, variant: { ...variant, nodes: 3 } };
  const smaller = recordFailure({ failure: ofThree, shrunk: null });
  expect(smaller?.hasSchedule).toBe(false);
});

test('a request is told when it arrives, not when it was made', () => {
  const late = subject({ protocol: 'raft', cluster_config: { nodes: 3 }, disk: { sync_ms: 0 } });
  const request = { kind: 'request', node: 'n1', command: { type: 'put', key: 'x', value: 1 } };
  const steps = [
    { identity: 'n1 election' },
    { identity: '', fault: request },
    { identity: 'n2<-n1 RequestVote' },
    { identity: 'n1<-n2 RequestVoteReply' },
    { identity: 'n1<-script put' },
  ];
  expect(scheduleOf(new World(late.prepare('1').world, timed), steps)).toEqual([
    'fire n1 election',
    'deliver n2<-n1 RequestVote',
    'deliver n1<-n2 RequestVoteReply',
    'request n1 put key=x value=1',
  ]);
});
