import Raft from '@markwylde/liferaft';

export default function createNode(host) {
  class Server extends Raft {
    write(packet) {
      host.send(this.address, packet);
    }
  }
  const raft = new Server(host.id);
  for (const peer of host.peers) raft.join(peer);
  return {
    receive(from, packet) {
      raft.emit('data', packet, async (answer) => {
        if (answer !== undefined) host.send(from, await answer);
      });
    },
    observe: () => ({ role: Raft.states[raft.state], term: raft.term }),
  };
}
