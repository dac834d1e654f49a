/** The neighbours that the `topology` message suggests, and the node of each client. */
import { serversOf, type MaelstromConfig } from '../../scenario/index.ts';

export function topologyOf(config: MaelstromConfig): Record<string, string[]> {
  const nodes = serversOf(config);
  const side = Math.ceil(Math.sqrt(nodes.length));
  const isLinked = (low: number, high: number): boolean => {
    switch (config.topology) {
      case 'total':
        return true;
      case 'line':
        return high === low + 1;
      case 'grid':
        return high === low + side || (high === low + 1 && high % side !== 0);
      default:
        return low === Math.floor((high - 1) / Number(config.topology.slice(4) || 2));
    }
  };
  const around = (a: number) =>
    nodes.filter((_, b) => a !== b && isLinked(Math.min(a, b), Math.max(a, b)));
  return Object.fromEntries(nodes.map((id, i) => [id, around(i)]));
}

/** The index of the node that a client talks to. */
export const nodeOf = (client: string, { node_count: nodes }: MaelstromConfig): number =>
  (Number(client.slice(1)) - 1) % nodes;
