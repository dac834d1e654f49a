/** Makes a node of the class. */
import type { HostedNode, SimulatedHost } from 'schism';
import { Election, type RequestVote, type Saved } from './election.ts';

export default async function createNode(
  host: SimulatedHost<RequestVote, Saved>,
): Promise<HostedNode<RequestVote>> {
  const election = await Election.start({
    id: host.id,
    peers: host.peers,
    transport: { request: host.call },
    storage: { load: host.disk.readAsync, save: host.disk.write },
  });
  return {
    receive: (from, message) => election.onRequestVote(from, message),
    observe: () => ({ role: election.role, term: election.term }),
  };
}
