/** The PBFT, with the fields that the guide of 0.10.0 observed. */
import type { Host, HostedNode } from 'schism';
import createWithVotes from './pbft.ts';

export default function createNode(host: Host): HostedNode {
  const node = createWithVotes(host);
  return {
    ...node,
    observe() {
      const { decisions, role, view, quorum } = node.observe() as Record<string, unknown>;
      return { decisions, role, view, quorum };
    },
  };
}
