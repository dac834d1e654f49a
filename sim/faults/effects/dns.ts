/** DNS faults: lookups that fail, a name that points elsewhere, a host with a new address. */
import { kill, pass, type Rule, type World } from '../../engine/index.ts';
import type { DnsFault, NewAddressFault } from '../fault.ts';
import { namesOf, resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';
import { switchOn } from '../spans.ts';
import { LINK_RULE } from './links.ts';

/** It is a network rule that passes every packet, so that `heal: messages` ends it. */
export function performDns(world: World, fault: DnsFault): Performed {
  const nodes = namesOf(world, resolveNodes(world, fault.nodes));
  const [to] = fault.to === undefined ? [] : namesOf(world, resolveNodes(world, [fault.to]));
  if (fault.to !== undefined && to === undefined) {
    return { done: { ...fault, skipped: 'there is no such node' }, undo: null };
  }
  const done: DnsFault = { kind: 'dns', nodes, ...(to !== undefined && { to }) };
  if (nodes.length === 0) return { done, undo: null };
  const name = dnsRuleName(done);
  const wasOn = world.network.has(name);
  const rule: Rule = { name, dns: { nodes, to: to ?? null }, judge: () => pass, fork: () => rule };
  if (!wasOn) world.network.add(rule);
  const needsEnd = switchOn(world, name, fault, wasOn);
  return { done, undo: needsEnd ? { kind: 'end', what: 'dns', fault: done } : null };
}

export function endDns(world: World, fault: DnsFault): void {
  world.network.remove((name) => name === dnsRuleName(fault));
}

export function dnsRuleName({ nodes, to }: DnsFault): string {
  return `${LINK_RULE}dns ${to === undefined ? 'fails at' : `gives ${to} for`} ${nodes.join(',')}`;
}

/** As when an orchestrator replaces a container and keeps its volume. */
export function performNewAddress(world: World, fault: NewAddressFault): Performed {
  const running = resolveNodes(world, fault.nodes, ({ status }) => status !== 'down');
  const nodes = namesOf(world, running);
  for (const node of running) kill(world, node);
  world.network.moved = [...world.network.moved, ...nodes];
  for (const node of running) world.start(node);
  return { done: { ...fault, nodes }, undo: null };
}
