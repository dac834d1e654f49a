import { RawNode } from '@coaty/consensus.raft/ported/rawnode.js';
import { noLimit, RaftConfig, StateType } from '@coaty/consensus.raft/ported/raft.js';
import { HardState } from '@coaty/consensus.raft/ported/raftpb/raft.pb.js';
import { MemoryStorage } from '@coaty/consensus.raft/ported/storage.js';

export const sharedPackages = ['@coaty/core', 'rxjs', 'debug'];

export default function createNode({ id, nodes, send, disk }) {
  const { hardState, ents } = disk.read() ?? MemoryStorage.NewMemoryStorage();
  const storage = new MemoryStorage({ hardState: new HardState(hardState), ents });
  storage.snapshot.metadata.confState.voters = nodes;
  const limits = { electionTick: 10, heartbeatTick: 2, maxInflightMsgs: 8, maxSizePerMsg: noLimit };
  const node = RawNode.NewRawNode(new RaftConfig({ id, storage, ...limits }));
  function drive(method, argument) {
    node[method](argument);
    while (node.hasReady()) {
      const ready = node.ready();
      storage.Append(ready.entries);
      if (ready.mustSync) disk.writeSync({ hardState: node.raft.hardState(), ents: storage.ents });
      for (const message of ready.messages) send(message.to, message);
      node.advance(ready);
    }
  }
  setInterval(() => drive('tick'), 50);
  return {
    receive: (_from, message) => drive('step', message),
    submit: (command) => drive('propose', command),
    observe() {
      const { state, term, raftLog } = node.raft;
      const role = StateType[state].replace('State', '');
      return { role, term, commitIndex: raftLog.committed, log: storage.ents };
    },
  };
}
