/** Resolves names to addresses and back. A node's name is its host name. */
import { isIP } from 'node:net';
import type { NodeId } from '../../../engine/index.ts';
import { running } from '../../runtime.ts';
import { lookupError, notFound } from './errors.ts';
import { ANY, ANY_4, OWN } from './ports.ts';

const LOOPBACK = '127.0.0.1';

/** The machine's /etc/hosts, apart from its own name. */
const HOSTS_FILE = new Map([
  ['localhost', [LOOPBACK, '::1']],
  ['ip6-localhost', ['::1']],
]);

/** Removes the `::ffff:` prefix from an IPv4-mapped address. */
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
  // Rotate the addresses like Docker's DNS, which spreads clients over a service's replicas.
  const first = nodes.length === 1 ? 0 : running().random32() % nodes.length;
  const rotated = [...nodes.slice(first), ...nodes.slice(0, first)];
  return rotated.map((node) => addressOf(target(node.toLowerCase()) ?? node) as string);
}

/** Like getaddrinfo: returns the addresses of one family, or of both if `family` is 0. */
export function addressesOf(host: string, family = 0): readonly string[] | Error {
  const found = lookUp(host);
  if (found === 'ENOTFOUND') return notFound(host);
  if (found === 'EAI_AGAIN') return lookupError(found, host);
  const fitting = found.filter((one) => family === 0 || one === host || isIP(one) === family);
  return fitting.length > 0 ? fitting : lookupError('ENOTFOUND', host);
}

/** A node's current address. Each `new-address` fault increments its second octet. */
function addressOf(node: NodeId): string | null {
  const { startOptions, dns } = running();
  const first = startOptions.hosts.address(node.toLowerCase());
  const moves = dns?.moved.filter((one) => one.toLowerCase() === node.toLowerCase()).length ?? 0;
  return first === null || moves === 0 ? first : first.replace('10.0.', `10.${moves % 256}.`);
}

/** The node that has this address, or null if it is outside the cluster. */
export function ownerOf(given: string): NodeId | null {
  const { startOptions, id } = running();
  const address = unmapped(given);
  if (isLoopback(address) || address === ANY_4 || address === ANY) return id;
  const node = startOptions.hosts.node(address.replace(/^10\.\d+\./, '10.0.'));
  return node !== null && addressOf(node) === address ? node : null;
}

/** The running program's address in the cluster. */
export function ownAddress(): string {
  return addressOf(running().id) ?? LOOPBACK;
}

/** Converts a local address to its form in the port table. Returns null if it is not local. */
export function bindable(given: string): string | null {
  const address = unmapped(given);
  if (isLoopback(address) || address === ANY_4 || address === ANY) return address;
  return address === ownAddress() ? OWN : null;
}

/** The loopback address that a destination refers to, or undefined if it is not loopback. */
export function loopbackFor(given: string): string | undefined {
  const address = unmapped(given);
  if (address === ANY_4) return LOOPBACK;
  if (address === ANY) return '::1';
  return isLoopback(address) ? address : undefined;
}

/**
 * The source address of traffic from a node. `to` is set if the traffic went to a loopback address.
 */
export function sourceOf(from: NodeId, to: string | undefined): string {
  if (to === undefined) return addressOf(from) ?? LOOPBACK;
  return to === '::1' ? to : LOOPBACK;
}

export const familyOf = (address: string): string => (address.includes(':') ? 'IPv6' : 'IPv4');
