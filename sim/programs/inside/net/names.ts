/** From names to addresses and back: a node's name is its host name. */
import { isIP } from 'node:net';
import type { NodeId } from '../../../engine/index.ts';
import { running } from '../../runtime.ts';
import { lookupError, notFound } from './errors.ts';
import { ANY, ANY_4, OWN } from './ports.ts';

const LOOPBACK = '127.0.0.1';

/** The machine's /etc/hosts, beside its own name. */
const HOSTS_FILE = new Map([
  ['localhost', [LOOPBACK, '::1']],
  ['ip6-localhost', ['::1']],
]);

/** An IPv4 address without the prefix that a socket of both families gives it. */
const unmapped = (address: string): string => address.replace(/^::ffff:(?=\d+\.)/i, '');

export const isLoopback = (address: string): boolean =>
  address === '::1' || address.startsWith('127.');

/** Why a name has no address. */
export type LookupFailure = 'ENOTFOUND' | 'EAI_AGAIN';

/** The addresses of a host name or an address, IPv4 first. */
export function lookUp(host: string): readonly string[] | LookupFailure {
  if (isIP(host) !== 0) return [host];
  const { dns, id } = running();
  const name = host.toLowerCase().replace(/\.$/, '');
  const local = name === id.toLowerCase() ? [ownAddress()] : HOSTS_FILE.get(name);
  if (local !== undefined) return local;
  if (dns?.fails === true) return 'EAI_AGAIN';
  const target = (one: string) => dns?.aliases.find(([alias]) => alias.toLowerCase() === one)?.[1];
  const address = addressOf(target(name) ?? name);
  if (address !== null) return [address];
  const nodes = running().startOptions.hosts.nodesNamed?.(name) ?? [];
  if (nodes.length === 0) return 'ENOTFOUND';
  // Like Docker's name server, which spreads clients over the replicas of a service.
  const first = nodes.length === 1 ? 0 : running().random32() % nodes.length;
  const rotated = [...nodes.slice(first), ...nodes.slice(0, first)];
  return rotated.map((node) => addressOf(target(node.toLowerCase()) ?? node) as string);
}

/** As getaddrinfo: the addresses of one family, or of both for 0. */
export function addressesOf(host: string, family = 0): readonly string[] | Error {
  const found = lookUp(host);
  if (found === 'ENOTFOUND') return notFound(host);
  if (found === 'EAI_AGAIN') return lookupError(found, host);
  const fitting = found.filter((one) => family === 0 || one === host || isIP(one) === family);
  return fitting.length > 0 ? fitting : lookupError('ENOTFOUND', host);
}

/** A node's address now: each `new-address` fault counts up its second number. */
function addressOf(node: NodeId): string | null {
  const { startOptions, dns } = running();
  const first = startOptions.hosts.address(node.toLowerCase());
  const moves = dns?.moved.filter((one) => one.toLowerCase() === node.toLowerCase()).length ?? 0;
  return first === null || moves === 0 ? first : first.replace('10.0.', `10.${moves % 256}.`);
}

/** The node that has an address; null: none in this cluster. */
export function ownerOf(given: string): NodeId | null {
  const { startOptions, id } = running();
  const address = unmapped(given);
  if (isLoopback(address) || address === ANY_4 || address === ANY) return id;
  const node = startOptions.hosts.node(address.replace(/^10\.\d+\./, '10.0.'));
  return node !== null && addressOf(node) === address ? node : null;
}

/** The address under which others know the program that runs. */
export function ownAddress(): string {
  return addressOf(running().id) ?? LOOPBACK;
}

/** An address of this machine as the table of ports has it; null: the machine does not have it. */
export function bindable(given: string): string | null {
  const address = unmapped(given);
  if (isLoopback(address) || address === ANY_4 || address === ANY) return address;
  return address === ownAddress() ? OWN : null;
}

/** The loopback address that a destination stands for; undefined: it is none. */
export function loopbackFor(given: string): string | undefined {
  const address = unmapped(given);
  if (address === ANY_4) return LOOPBACK;
  if (address === ANY) return '::1';
  return isLoopback(address) ? address : undefined;
}

/** The source address of what a node sent to this machine, or to its loopback address `to`. */
export function sourceOf(from: NodeId, to: string | undefined): string {
  if (to === undefined) return addressOf(from) ?? LOOPBACK;
  return to === '::1' ? to : LOOPBACK;
}

export const familyOf = (address: string): string => (address.includes(':') ? 'IPv6' : 'IPv4');
