/** Node closes idle HTTP connections in the order of their addresses in memory, which varies. */
import type { Server } from 'node:http';
import type { Duplex } from 'node:stream';

interface Parser {
  readonly socket: Duplex;
}

/** Node's native list. `all` has the idle parsers first, and the others by their requests' age. */
interface ConnectionsList {
  all(): Parser[];
  idle(): Parser[];
}

/** Makes the server close them in the order in which it has emitted them as `event`. */
export function orderIdleConnections(server: Server, event: string): void {
  const numbers = new WeakMap<Duplex, number>();
  let accepted = 0;
  const numberOf = ({ socket }: Parser): number => numbers.get(socket) ?? accepted;
  server.on(event, (socket: Duplex) => numbers.set(socket, accepted++));
  // Node creates the list in an earlier listener.
  server.once('listening', () => {
    const list = listOf(server);
    if (list === undefined) return;
    const all = list.all.bind(list);
    const idle = list.idle.bind(list);
    list.idle = () => idle().toSorted((a, b) => numberOf(a) - numberOf(b));
    list.all = () => [...new Set([...list.idle(), ...all()])];
  });
}

function listOf(server: Server): ConnectionsList | undefined {
  const key = Object.getOwnPropertySymbols(server).find(
    ({ description }) => description === 'http.server.connections',
  );
  return key && (Reflect.get(server, key) as ConnectionsList | undefined);
}
