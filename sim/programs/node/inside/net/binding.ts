/** Gives a server its address and port, or its path. */
import { running } from '../../runtime.ts';
import type { Listening } from '../running.ts';
import { isGiven, type Options } from './arguments.ts';
import { networkError, addressesOf } from './errors.ts';
import { bindable, familyOf } from '../../../machine/net/names.ts';
import { ANY, ANY_4, ANY_6, isTaken, portKey } from '../../../machine/net/ports.ts';
import { drawNewPort } from '../../../machine/restarts.ts';
import { createSocketFile, hasSocketFile, removeSocketFile } from './socket-file.ts';

export interface Binding {
  /** Its key in the table of ports. */
  readonly key: string;
  /** What `server.address()` returns. */
  readonly address: string | { address: string; family: string; port: number };
}

export function bind(server: Listening, { host, port, path, ipv6Only }: Options): Binding | Error {
  const it = running();
  if (isGiven(path) && !isGiven(port)) {
    if (it.servers.has(path) || hasSocketFile(path)) {
      return Object.assign(networkError('EADDRINUSE', 'listen', path), { port: -1 });
    }
    createSocketFile(path);
    it.servers.set(path, server);
    return { key: path, address: path };
  }
  // The real services have one socket per address family, so they see unmapped IPv4 addresses.
  const found = addressesOf(host || (it.startOptions.isStandIn === true ? ANY_4 : ANY));
  if (!Array.isArray(found)) return found as Error;
  const address = found[0] as string;
  const own = address === ANY && ipv6Only === true ? ANY_6 : bindable(address, running());
  const wanted = Number(port ?? 0);
  if (own === null) return networkError('EADDRNOTAVAIL', 'listen', address, wanted);
  if (isTaken(it.servers, own, wanted))
    return networkError('EADDRINUSE', 'listen', address, wanted);
  let number = wanted || (drawNewPort(it, (one) => isTaken(it.servers, own, one)) ?? 0);
  while (number === 0 || isTaken(it.servers, own, number)) number = it.ports++;
  const key = portKey(own, number);
  it.servers.set(key, server);
  return { key, address: { address, family: familyOf(address), port: number } };
}

export function unbind({ key, address }: Binding): void {
  running().servers.delete(key);
  if (typeof address === 'string') removeSocketFile(address);
}
