/** From names to addresses and back: a node's name is its host name. */
import { isIP } from 'node:net';
import type { NodeId } from '../../../engine/index.ts';
import { running } from '../../turn.ts';

export const LOOPBACK = '127.0.0.1';
const LOCAL = new Set(['localhost', '::1', '0.0.0.0', '::', 'ip6-localhost']);

/** The address of a host; null: nobody has that name. */
export function lookUp(host: string): string | null {
  const it = running();
  const name = host.toLowerCase();
  if (LOCAL.has(name)) return LOOPBACK;
  return isIP(name) === 0 ? it.birth.hosts.address(name) : name;
}

/** Who has an address; null: nobody in this cluster. */
export function ownerOf(address: string): NodeId | null {
  const it = running();
  return address.startsWith('127.') ? it.id : it.birth.hosts.node(address);
}

/** The address under which others know the program that runs. */
export function ownAddress(): string {
  const it = running();
  return it.birth.hosts.address(it.id) ?? LOOPBACK;
}
