/** Flow control (dissertation §10.2.2; etcd/raft): a leader respects each follower's window. */
import { nodeIdOf } from '../../../invariants/index.ts';
import { raftInvariant } from './watch.ts';
import type { RaftOptions } from '../options.ts';

export const inflightWindow = raftInvariant(
  {
    id: 'raft/inflight-window',
    title: 'a leader has no more entries in flight to a server than its window allows',
    source: 'etcd/raft, tracker/inflights.go; Raft, dissertation, §10.2.2',
  },
  () => ({
    onProgress({ world, node, of, progress: { matchIndex, nextIndex, flow } }) {
      if (flow?.mode !== 'replicate') return null;
      const { maxInflight, maxEntriesPerAppend } = world.options as RaftOptions;
      const inFlight = nextIndex - 1 - matchIndex;
      if (inFlight <= maxInflight * maxEntriesPerAppend) return null;
      const [leader, server] = [nodeIdOf(world, node), nodeIdOf(world, of)];
      const event = world.eventIndex;
      const allowed = `${maxInflight} messages of ${maxEntriesPerAppend} entries`;
      return {
        message:
          `${leader} has ${inFlight} entries in flight to ${server}, ` +
          `but the limit is ${allowed}`,
        facts: [
          { text: `${leader} knows that ${server} has 1..${matchIndex}`, node: leader, event },
          { text: `${leader} has sent ${server} 1..${nextIndex - 1}`, node: leader, event },
        ],
      };
    },
    fork() {
      return this;
    },
  }),
);
