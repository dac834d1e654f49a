import TinyRaft from 'tinyraft';

export default function createNode(host) {
  const raft = new TinyRaft({
    nodeId: host.id,
    nodes: host.nodes,
    send: host.send,
    initialTerm: host.disk.read(),
    electionTimeout: 150,
    heartbeatTimeout: 50,
  });
  raft.on('change', ({ term }) => host.disk.writeSync(term));
  raft.start();
  return {
    receive: (from, message) => raft.onReceive(from, message),
    observe: () => ({ role: raft.state, term: raft.term }),
  };
}
