/** Resolves names to addresses and back, for both runtimes. A node's name is its host name. */
import { isIP } from 'node:net';
import type { DnsView, NodeId } from '../../../engine/index.ts';
import type { Syn, World } from '../part.ts';
import { ANY, ANY_4, findListener, OWN } from './ports.ts';

const LOOPBACK = '127.0.0.1';

/** Names and addresses of all nodes. */
export interface Hosts {
  /** The address of a host name, or null if it is unknown. */
  address(name: string): string | null;
  node(address: string): NodeId | null;
  /** The nodes of the programs that have this name, or have it among their `hosts`. */
  nodesNamed?(name: string): readonly NodeId[];
  /** Where a connection to a loopback port goes if nothing listens there. */
  forward?(port: number): Forwarded | null;
  /** The nodes that run on the model of Linux, and so speak only real protocols. */
  readonly executables?: ReadonlySet<NodeId>;
}

export interface Forwarded {
  readonly node: NodeId;
  readonly port: number;
  /**
   * The target stands for a service on the developer's machine, so it may listen on loopback only.
   */
  readonly isLocal: boolean;
}

/** The machine that asks. */
export interface Site {
  readonly id: NodeId;
  readonly dns: DnsView | null;
  readonly startOptions: { readonly hosts: Hosts };
  readonly world?: Pick<World, 'noteHit'>;
  random32(): number;
}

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
export function lookUp(host: string, site: Site): readonly string[] | LookupFailure {
  if (isIP(host) !== 0) return [host];
  const { dns, id } = site;
  const name = host.toLowerCase().replace(/\.$/, '');
  const local = name === id.toLowerCase() ? [ownAddress(site)] : HOSTS_FILE.get(name);
  if (local !== undefined) return local;
  if (lookupFails(site)) return 'EAI_AGAIN';
  const target = (one: string): string | undefined => {
    const [alias, node] = dns?.aliases.find(([other]) => other.toLowerCase() === one) ?? [];
    if (alias !== node) site.world?.noteHit?.('alias', alias);
    return node;
  };
  const address = addressOf(target(name) ?? name, site);
  if (address !== null) return [address];
  const nodes = site.startOptions.hosts.nodesNamed?.(name) ?? [];
  if (nodes.length === 0) return 'ENOTFOUND';
  // Rotate the addresses like Docker's DNS, which spreads clients over a service's replicas.
  const first = nodes.length === 1 ? 0 : site.random32() % nodes.length;
  const rotated = [...nodes.slice(first), ...nodes.slice(0, first)];
  return rotated.map((node) => addressOf(target(node.toLowerCase()) ?? node, site) as string);
}

/** Call it once a query goes to the name server. Returns whether a fault makes that query fail. */
export function lookupFails({ dns, world }: Site): boolean {
  if (dns?.fails === true) world?.noteHit?.('failed-lookup');
  return dns?.fails === true;
}

/** A node's current address. Each `new-address` fault increments its second octet. */
function addressOf(node: NodeId, { startOptions, dns }: Site): string | null {
  const first = startOptions.hosts.address(node.toLowerCase());
  const moves = dns?.moved.filter((one) => one.toLowerCase() === node.toLowerCase()).length ?? 0;
  return first === null || moves === 0 ? first : first.replace('10.0.', `10.${moves % 256}.`);
}

/** The node that has this address, or null if it is outside the cluster. */
export function ownerOf(given: string, site: Site): NodeId | null {
  const { startOptions, id } = site;
  const address = unmapped(given);
  if (isLoopback(address) || address === ANY_4 || address === ANY) return id;
  const node = startOptions.hosts.node(address.replace(/^10\.\d+\./, '10.0.'));
  return node !== null && addressOf(node, site) === address ? node : null;
}

/** The machine's address in the cluster. */
export function ownAddress(site: Site): string {
  return addressOf(site.id, site) ?? LOOPBACK;
}

/** Converts a local address to its form in the port table. Returns null if it is not local. */
export function bindable(given: string, site: Site): string | null {
  const address = unmapped(given);
  if (isLoopback(address) || address === ANY_4 || address === ANY) return address;
  return address === ownAddress(site) ? OWN : null;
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
export function sourceOf(from: NodeId, to: string | undefined, site: Site): string {
  if (to === undefined) return addressOf(from, site) ?? LOOPBACK;
  return to === '::1' ? to : LOOPBACK;
}

/** Where a connection to an address of `owner` goes. `servers`: the machine's own listeners. */
export function routeTo(
  owner: NodeId,
  { port, from, to }: { port: number; from: number; to: string | undefined },
  servers: ReadonlyMap<string, unknown>,
  { startOptions }: Site,
): [NodeId, Syn] {
  const isFree = to !== undefined && findListener(servers, { port, to }) === undefined;
  const far = isFree ? startOptions.hosts.forward?.(port) : null;
  const keepsAddress = to !== undefined && far?.isLocal !== false;
  return [far?.node ?? owner, { port: far?.port ?? port, from, ...(keepsAddress && { to }) }];
}

export const familyOf = (address: string): string => (address.includes(':') ? 'IPv6' : 'IPv4');
