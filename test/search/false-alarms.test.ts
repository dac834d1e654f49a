/** Schedules in which an invariant once raised a false alarm. */
import { expect, test } from 'vitest';
import { searchOf } from '../../sim/pipeline/index.ts';
import { subject } from '../../sim/load/run/subject.ts';
import { explore, only, randomWalk } from '../../sim/search/index.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

interface FalseAlarm {
  readonly what: string;
  readonly protocol: string;
  readonly nodes: number;
  readonly clients?: number;
  readonly options?: string;
  readonly syncMs: number;
  readonly seed?: string;
  readonly steps: string;
  /** The run continues in timed order after the steps. */
  readonly goesOn?: boolean;
}

const falseAlarms: readonly FalseAlarm[] = [
  {
    what: 'a primary reuses the position of an unreplicated write that it lost in a crash',
    protocol: 'replication',
    nodes: 1,
    syncMs: 0.5,
    steps: `
      - request n1 put x 1
      - crash n1
      - restart n1
      - request n1 put x 2`,
  },
  {
    what: 'a generator gives an id again whose answer was lost with it in a crash',
    protocol: 'unique-ids',
    nodes: 1,
    syncMs: 0.5,
    steps: `
      - request n1 id
      - crash n1
      - restart n1
      - request n1 id`,
  },
  {
    what: 'a transaction is committed while the only replica is down that has applied its lock',
    protocol: 'commit-over-raft',
    nodes: 3,
    clients: 5,
    syncMs: 0,
    seed: '3',
    steps: `
      - fire n2 inner/g2/election/
      - deliver n3<-n2 Inner
      - fire n2 inner/g1/election/
      - deliver n3<-n2 Inner
      - deliver n2<-n3 Inner
      - c5 invoke
      - deliver n1<-n2 Inner g1 RequestVote term=1 last=0/0
      - fire n1 inner/g1/election/
      - deliver n2<-n1 Inner g1 RequestVote term=2 last=0/0
      - deliver n1<-n2 Inner g2 AppendEntries term=1 prev=0/0 +1 commit=0
      - fire c5 timeout
      - deliver n1<-n2 Inner g1 RequestVoteReply term=2 granted=true
      - fire c5 retry
      - deliver n1<-c5 put
      - deliver n2<-n1 Inner g1 AppendEntries term=2 prev=0/0 +1 commit=0
      - deliver n2<-n1 Inner g1 AppendEntries term=2 prev=1/2 +1 commit=0
      - deliver n1<-n2 Inner g1 AppendEntriesReply term=2 ok match=2
      - deliver n2<-n1 Ask
      - deliver n1<-n2 Inner g2 AppendEntries term=1 prev=1/1 +1 commit=0
      - deliver n2<-n1 Inner g2 AppendEntriesReply term=1 ok match=2
      - deliver n1<-n2 Answer
      - deliver n2<-n1 Ask
      - deliver n1<-n2 Inner g2 AppendEntries term=1 prev=2/1 +1 commit=2
      - deliver n2<-n1 Inner g2 AppendEntriesReply term=1 ok match=3
      - crash n2
      - deliver n1<-n2 Answer
      - restart n2
      - deliver n2<-n1 Inner g1 AppendEntries term=2 prev=2/2 +1 commit=2
      - deliver n1<-n2 Inner g1 AppendEntriesReply term=2 ok match=3`,
  },
  {
    what: 'a server that was late once is not asked any more',
    protocol: 'overload',
    nodes: 2,
    syncMs: 0,
    steps: `
      - request n1 put x 1
      - pause n1
      - run 3s
      - resume n1`,
    goesOn: true,
  },
  {
    what: 'a server that has an entry again, and not on its disk yet, acknowledged it long ago',
    protocol: 'raft',
    nodes: 7,
    syncMs: 1,
    steps: `
      - fire n1 election
      - deliver n1 disk
      - deliver n2<-n1 RequestVote term=1
      - deliver n2 disk
      - deliver n6<-n1 RequestVote term=1
      - deliver n6 disk
      - deliver n7<-n1 RequestVote term=1
      - deliver n7 disk
      - deliver n1<-n2 RequestVoteReply term=1
      - deliver n1<-n6 RequestVoteReply term=1
      - deliver n1<-n7 RequestVoteReply term=1
      - deliver n1 disk
      - deliver n2<-n1 AppendEntries term=1
      - deliver n2 disk
      - deliver n3<-n1 AppendEntries term=1
      - deliver n3 disk
      - fire n4 election
      - deliver n4 disk
      - fire n4 election
      - deliver n4 disk
      - deliver n5<-n4 RequestVote term=2
      - deliver n5 disk
      - deliver n6<-n4 RequestVote term=2
      - deliver n6 disk
      - deliver n7<-n4 RequestVote term=2
      - deliver n7 disk
      - deliver n4<-n5 RequestVoteReply term=2
      - deliver n4<-n6 RequestVoteReply term=2
      - deliver n4<-n7 RequestVoteReply term=2
      - deliver n4 disk
      - deliver n2<-n4 AppendEntries term=2
      - deliver n2 disk
      - fire n3 election
      - deliver n3 disk
      - fire n3 election
      - deliver n3 disk
      - deliver n5<-n3 RequestVote term=3
      - deliver n5 disk
      - deliver n6<-n3 RequestVote term=3
      - deliver n6 disk
      - deliver n7<-n3 RequestVote term=3
      - deliver n7 disk
      - deliver n3<-n5 RequestVoteReply term=3
      - deliver n3<-n6 RequestVoteReply term=3
      - deliver n3<-n7 RequestVoteReply term=3
      - deliver n3 disk
      - deliver n2<-n3 AppendEntries term=3
      - deliver n2 disk
      - deliver n3<-n2 AppendEntriesReply term=3
      - deliver n2<-n3 AppendEntries term=3 prev=0/0
      - deliver n1<-n2 AppendEntriesReply term=1 ok`,
  },
  {
    what: 'a torn write takes an entry from a server whose answer is still on its way',
    protocol: 'raft',
    nodes: 5,
    syncMs: 1,
    seed: '9',
    steps: `
      - fire n1 election
      - deliver n1 disk
      - deliver n2<-n1 RequestVote term=1
      - deliver n2 disk
      - deliver n4<-n1 RequestVote term=1
      - deliver n4 disk
      - deliver n1<-n2 RequestVoteReply term=1
      - deliver n1<-n4 RequestVoteReply term=1
      - deliver n1 disk
      - deliver n2<-n1 AppendEntries term=1
      - deliver n2 disk
      - fire n3 election
      - deliver n3 disk
      - fire n3 election
      - deliver n3 disk
      - deliver n4<-n3 RequestVote term=2
      - deliver n4 disk
      - deliver n5<-n3 RequestVote term=2
      - deliver n5 disk
      - deliver n3<-n4 RequestVoteReply term=2
      - deliver n3<-n5 RequestVoteReply term=2
      - deliver n3 disk
      - { disk: { nodes: n2, problem: torn-write } }
      - deliver n2<-n3 AppendEntries term=2
      - crash n2
      - deliver n1<-n2 AppendEntriesReply term=1 ok`,
  },
  {
    what: 'one backup suspects the primary over a request that no other node has seen',
    protocol: 'pbft',
    nodes: 4,
    syncMs: 0,
    steps: `
      - request n2 put x 1
      - drop n1<-n2 Request`,
    goesOn: true,
  },
  {
    what: 'the VIEW-CHANGE of a replica is lost that has gone on to the next view',
    protocol: 'pbft',
    nodes: 4,
    syncMs: 0,
    steps: `
      - crash n2
      - request n3 put x 1
      - request n4 put y 2
      - fire n3 view-change
      - fire n4 view-change
      - deliver n1<-n3 ViewChange
      - deliver n1<-n4 ViewChange
      - drop n3<-n1 ViewChange
      - drop n4<-n1 ViewChange
      - fire n1 view-change`,
    goesOn: true,
  },
  {
    what: 'the CHECKPOINT messages of idle backups are lost when the window is used up',
    protocol: 'pbft',
    nodes: 4,
    options: 'checkpoint_interval: 1, window: 1',
    syncMs: 0,
    steps: `
      - crash n4
      - request n1 put x 1
      - deliver n2<-n1 PrePrepare
      - deliver n3<-n1 PrePrepare
      - deliver n1<-n2 Prepare
      - deliver n1<-n3 Prepare
      - deliver n2<-n3 Prepare
      - deliver n3<-n2 Prepare
      - deliver n1<-n2 Commit
      - deliver n1<-n3 Commit
      - deliver n2<-n1 Commit
      - deliver n2<-n3 Commit
      - deliver n3<-n1 Commit
      - deliver n3<-n2 Commit
      - drop n1<-n2 Checkpoint
      - drop n1<-n3 Checkpoint
      - drop n2<-n3 Checkpoint
      - drop n3<-n2 Checkpoint
      - request n1 put x 2`,
    goesOn: true,
  },
  {
    what: 'a write is confirmed in a ring of one that a slow disk never holds',
    protocol: 'consistent-hashing',
    nodes: 2,
    options: 'copies: 2',
    syncMs: 1,
    steps: `
      - request n2 leave-ring
      - deliver n2 disk
      - request n2 join-ring
      - deliver n2 disk
      - request n1 put k2 1
      - deliver n1<-n2 Handover
      - request n1 put k1 1
      - deliver n1<-n2 Handover
      - deliver n1 disk
      - deliver n1 disk`,
  },
];

test.each(falseAlarms)('no alarm: $what', (one) => {
  const { what, protocol, nodes, clients = 0, syncMs, seed = '1', steps, goesOn = false } = one;
  const text = `
name: ${what}
protocol: ${protocol}
options: { ${one.options ?? ''} }
cluster_config: { nodes: ${nodes} }
${clients > 0 ? `workload: { clients: ${clients} }` : ''}
disk: { sync_ms: ${syncMs} }
duration: 30s
schedule:${steps}
after_schedule: ${goesOn ? 'continue' : 'stop'}
`;
  const world = runText(text, seed);
  if (world.violation === null) world.finish();
  expect(world.violation).toBeNull();
});

test('an option with weaker guarantees is checked against those, unless the scenario asks', () => {
  const idsOf = (text: string) => {
    const scenario = `name: what is promised\ncluster_config: { nodes: 3 }\n${text}`;
    const { world } = subject(scenario).prepare('1');
    return world.invariants.flatMap(({ id, isOnDemand }) => (isOnDemand ? [] : id));
  };
  const broadcast = (order: string) => `protocol: broadcast\noptions: { order: ${order} }\n`;
  const [fifo, causal] = ['broadcast/fifo-order', 'broadcast/causal-order'];
  const integrity = 'broadcast/integrity';
  expect(idsOf(broadcast('none'))).toEqual([integrity]);
  expect(idsOf(broadcast('fifo'))).toEqual([fifo, integrity]);
  expect(idsOf(broadcast('causal'))).toEqual([fifo, causal, integrity]);
  expect(idsOf(`${broadcast('fifo')}invariants: [${causal}]\n`)).toEqual([fifo, causal, integrity]);
  const clocks = (clock: string) =>
    idsOf(`protocol: conflict-resolution\noptions: { clock: ${clock} }\n`);
  expect(clocks('physical')).not.toContain('conflict-resolution/own-write-wins');
  expect(clocks('hybrid')).toContain('conflict-resolution/own-write-wins');
});

slow('a search does not duplicate client requests, which would make refusals meaningless', () => {
  const raft = subject(`
name: a write that is refused once and performed once
protocol: raft
options: { async_storage: true, pre_vote: true, snapshot_threshold: 5 }
cluster_config: { nodes: 5 }
workload: { clients: 2 }
disk: { sync_ms: 8 }
`);
  const search = searchOf(raft, { seed: '4007694251', portfolio: only(randomWalk) });
  expect(explore(search, { runs: 400 }).found).toBeNull();
});
