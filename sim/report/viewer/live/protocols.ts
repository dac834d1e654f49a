/** What the live page knows of a protocol: a built-in name, or the path of a user's module. */
import { liveProtocols, type LiveProtocol } from '../model/scene.ts';
import type { Setup } from './request.ts';

export const isPaperProtocol = (protocol: string): protocol is LiveProtocol =>
  liveProtocols.some((name) => name === protocol);

export const protocolNames: Readonly<Record<LiveProtocol, string>> = {
  raft: 'Raft',
  'multi-paxos': 'Multi-Paxos',
  pbft: 'PBFT',
};

/** PBFT tolerates one Byzantine node from four nodes on. A user's protocol may serve no client. */
export const usualSetup = (protocol: string): Setup => ({
  protocol,
  nodes: protocol === 'pbft' ? 4 : 5,
  mutant: null,
  hasClient: isPaperProtocol(protocol),
});
