/** Queries on a table of listening sockets. They also work while the process is paused. */
import type { Syn } from '../part.ts';

/** A placeholder for the machine's cluster address, which can change. */
export const OWN = 'own';

/** The wildcard addresses: IPv4 only, both families, and IPv6 only. */
export const [ANY_4, ANY, ANY_6] = ['0.0.0.0', '::', '::only'];

export const portKey = (address: string, port: number | string): string =>
  typeof port === 'string' ? port : `${address} ${port}`;

const wildcardsOf = (address: string) => (address === '::1' ? [ANY_6, ANY] : [ANY_4, ANY]);

/** Finds the listener for an incoming connection or datagram. */
export function findListener<Listener>(
  table: ReadonlyMap<string, Listener>,
  { port, to = OWN }: Pick<Syn, 'port' | 'to'>,
): Listener | undefined {
  for (const address of [to, ...wildcardsOf(to)]) {
    const found = table.get(portKey(address, port));
    if (found !== undefined) return found;
  }
  return undefined;
}

const covers = (wide: string, narrow: string) =>
  wide === ANY || wide === narrow || wide === (narrow.includes(':') ? ANY_6 : ANY_4);

/** Whether two bound addresses have an address in common. */
export const overlap = (a: string, b: string): boolean => covers(a, b) || covers(b, a);

/** Whether another socket has this port on one of the same addresses. */
export function isTaken(
  table: ReadonlyMap<string, unknown>,
  address: string,
  port: number,
): boolean {
  for (const key of table.keys()) {
    const [other = '', otherPort] = key.split(' ');
    if (otherPort === String(port) && overlap(other, address)) return true;
  }
  return false;
}

/** Whether something listens on this port. Port 0 means any port. */
export function listens(table: ReadonlyMap<string, unknown>, port: number): boolean {
  for (const key of table.keys()) {
    const bound = Number(key.split(' ')[1]);
    if (port === 0 ? bound > 0 : bound === port) return true;
  }
  return false;
}
