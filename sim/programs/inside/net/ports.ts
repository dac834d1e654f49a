/** Looks things up in a table of listening sockets; also for a process that is paused. */
import type { Opening } from '../part.ts';

/** Stands for the machine's address in the cluster, whatever that is at the moment. */
export const OWN = 'own';

/** Every address of the machine: IPv4 only, both families, IPv6 only. */
export const [ANY_4, ANY, ANY_6] = ['0.0.0.0', '::', '::only'];

export const portKey = (address: string, port: number | string): string =>
  typeof port === 'string' ? port : `${address} ${port}`;

const wildcardsOf = (address: string) => (address === '::1' ? [ANY_6, ANY] : [ANY_4, ANY]);

/** What listens where a connection or a datagram arrives. */
export function findListener<Listener>(
  table: ReadonlyMap<string, Listener>,
  { port, to = OWN }: Pick<Opening, 'port' | 'to'>,
): Listener | undefined {
  for (const address of [to, ...wildcardsOf(to)]) {
    const found = table.get(portKey(address, port));
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Whether another socket has this port on one of the same addresses. */
export function isTaken(
  table: ReadonlyMap<string, unknown>,
  address: string,
  port: number,
): boolean {
  const covers = (wide: string, narrow: string) =>
    wide === ANY || wide === narrow || wide === (narrow.includes(':') ? ANY_6 : ANY_4);
  for (const key of table.keys()) {
    const [other = '', otherPort] = key.split(' ');
    if (otherPort === String(port) && (covers(other, address) || covers(address, other)))
      return true;
  }
  return false;
}

/** Whether something listens on this port; 0: on any. */
export function listens(table: ReadonlyMap<string, unknown>, port: number): boolean {
  for (const key of table.keys()) {
    const bound = Number(key.split(' ')[1]);
    if (port === 0 ? bound > 0 : bound === port) return true;
  }
  return false;
}
