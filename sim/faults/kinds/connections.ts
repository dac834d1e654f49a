/** Faults of connections, DNS names and addresses. */
import { z } from 'zod';
import { nodeRef, nodeRefs } from '../../support/values/index.ts';
import { performBlackhole, performBreak, performOneSidedBreak } from '../effects/connections.ts';
import { dnsRuleName, endDns, performDns, performNewAddress } from '../effects/dns.ts';
import { endStall, performStall, stallName } from '../effects/stall.ts';
import { list, verb } from '../format.ts';
import {
  anyNode,
  asVerb,
  atNodes,
  during,
  forGood,
  form,
  lasting,
  nodesForm,
  ofNodes,
  type Rows,
} from './row.ts';

export const connectionKinds = {
  break: {
    title: 'connections between running nodes are reset, and data in flight is lost',
    ends: null,
    family: 'messages',
    appliesTo: 'connection',
    form: nodesForm(
      'break',
      'Resets the connections between these nodes. With one node, resets all its connections.',
    ),
    write: asVerb,
    perform: performBreak,
    text: ({ nodes }) => `${connectionsText(nodes)} break`,
    endedBy: null,
    need: 'a broken connection',
    random: { part: 'connections', faults: () => [lasting({ kind: 'break', ...anyNode }, 0, 0)] },
  },
  blackhole: {
    title: 'open connections are dropped without a reset, while new ones work',
    ends: null,
    family: 'messages',
    appliesTo: 'connection',
    form: nodesForm(
      'blackhole',
      'Silently drops the open connections between these nodes. With one node, drops all its own.',
    ),
    write: asVerb,
    perform: performBlackhole,
    text: ({ nodes }) => `${connectionsText(nodes)} are dropped silently`,
    endedBy: null,
    need: 'a broken connection',
    aimed: {
      blackhole: ({ node, atUs }) => [{ atUs, fault: { kind: 'blackhole', nodes: [node] } }],
    },
  },
  'one-sided-break': {
    title: 'the connections of a node are reset, and their other ends hear nothing',
    ends: null,
    family: 'messages',
    appliesTo: 'connection',
    form: nodesForm(
      'one-sided-break',
      'Resets all connections at these nodes. For the other ends, they only go silent.',
    ),
    write: asVerb,
    perform: performOneSidedBreak,
    text: ({ nodes, peers }) => `all connections of ${list(nodes)} break${unawareText(peers)}`,
    endedBy: null,
    need: 'a broken connection',
    aimed: {
      'one-sided-break': (aim) => forGood(aim, { kind: 'one-sided-break', nodes: [aim.node] }),
    },
  },
  stall: {
    title: 'one connection is held while the others go on',
    ends: 'the held data arrives',
    family: 'messages',
    appliesTo: 'link',
    awaits: (fault) => [{ effect: 'rule', place: stallName(fault) }],
    form: nodesForm(
      'stall',
      'Holds the next connection that is used between these nodes. With one node, any of its own.',
    ),
    write: ({ nodes }) => ({ stall: nodes }),
    perform: performStall,
    text: ({ nodes }) =>
      `the next message ${nodes.length === 1 ? 'to or from' : 'between'} ${list(nodes)} stalls, ` +
      'and with it its connection',
    end: { perform: endStall, text: () => 'the stalled connection goes on', spanOf: stallName },
    aimed: { stall: (aim) => during(aim, { kind: 'stall', nodes: [aim.node] }) },
  },
  dns: {
    title: 'the DNS lookups of programs fail, or a name points to another host',
    ends: 'DNS works again',
    family: 'messages',
    appliesTo: 'lookup',
    awaits: ({ nodes, to }) => atNodes(to === undefined ? 'failed-lookup' : 'alias', nodes),
    form: form(
      z
        .union([
          nodeRefs.describe('The lookups of these nodes fail with EAI_AGAIN.'),
          z.strictObject({
            nodes: nodeRefs.describe('The hosts whose names point elsewhere.'),
            to: nodeRef.describe('The host that they point to.'),
          }),
        ])
        .describe('Lookups fail: app. Or a name points elsewhere: { nodes: db, to: standby }.'),
      'nodes',
      (value) => ('nodes' in value ? { kind: 'dns', ...value } : { kind: 'dns', nodes: value }),
    ),
    write: ({ nodes, to }) => ({ dns: to === undefined ? nodes : { nodes, to } }),
    perform: performDns,
    text: ({ nodes, to }) =>
      to === undefined
        ? `the DNS lookups of ${list(nodes)} fail`
        : `${verb(nodes.length, 'the name', 'the names')} ${list(nodes)} now ` +
          `${verb(nodes.length, 'points', 'point')} to ${to}`,
    end: { perform: endDns, text: () => 'DNS works again', spanOf: dnsRuleName },
    aimed: { dns: (aim) => during(aim, { kind: 'dns', nodes: [aim.node] }) },
  },
  'new-address': {
    title: 'processes are killed and start at once at a new IP address; the old one is silent',
    ends: null,
    family: 'nodes',
    appliesTo: 'address',
    form: nodesForm(
      'new-address',
      'These processes are killed and start at once at a new IP address, which DNS then gives.',
    ),
    write: asVerb,
    perform: performNewAddress,
    text: ofNodes('restarts at a new address', 'restart at new addresses'),
    endedBy: null,
    need: 'a crash',
    aimed: {
      'new-address': ({ node, atUs }) => [{ atUs, fault: { kind: 'new-address', nodes: [node] } }],
    },
  },
} satisfies Partial<Rows>;

function connectionsText(nodes: readonly string[]): string {
  const where = nodes.length === 2 ? 'between' : nodes.length === 1 ? 'of' : 'among';
  return `all connections ${where} ${list(nodes)}`;
}

function unawareText(peers: readonly string[] | undefined): string {
  if (peers === undefined) return ', but the other ends hear nothing';
  if (peers.length === 0) return '';
  return `, but ${list(peers)} ${verb(peers.length, 'hears', 'hear')} nothing`;
}
