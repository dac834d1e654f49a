/** The kinds of network partitions. */
import { z } from 'zod';
import type { World } from '../../engine/index.ts';
import { duration, formatDuration, nodeRef, nodeRefs } from '../../support/values/index.ts';
import type { PartitionFault } from '../fault.ts';
import { endPartitions, partitionName, performPartition } from '../effects/partitions.ts';
import type { ResolvedPartition } from '../shapes.ts';
import { list, ms, networkHeals, verb } from '../format.ts';
import { asVerb, during, form, type Rows } from './row.ts';

const sides = z
  .array(z.array(nodeRef).min(1).describe('The nodes of one side.'))
  .min(2)
  .describe('Two or more sides. A node that is on no side keeps all its links.');
const yes = z.literal(true, { error: 'expected true: this fault has no parameters' });

const partition = {
  ends: 'the partition heals',
  family: 'partitions',
  appliesTo: 'link',
  awaits: (fault: PartitionFault) =>
    [{ effect: 'rule', place: partitionName(fault as ResolvedPartition) }] as const,
  perform: performPartition,
  end: {
    // The fault to end already has its shape chosen and its names resolved.
    perform: (world: World, fault: PartitionFault) =>
      endPartitions(world, fault as ResolvedPartition),
    text: () => networkHeals,
    spanOf: (fault: PartitionFault) => partitionName(fault as ResolvedPartition),
  },
} as const;

/** Random and region partitions are described as the shape that they resolve to. */
const performedAsAnother = () => null;

export const partitionKinds = {
  partition: {
    ...partition,
    title: 'the network is partitioned into sides that cannot reach each other',
    form: form(
      sides.describe('Partitions the network into these sides: [[n1, n2], [n3, n4, n5]].'),
      'links',
      (value) => ({ kind: 'partition', sides: value }),
    ),
    write: (fault) => `partition ${fault.sides.map((side) => side.join(' ')).join(' | ')}`,
    text: (fault) => `the network splits: ${sidesText(fault.sides)}`,
    aimed: {
      partition: (aim) => {
        const { node, others, peers, variant } = aim;
        const bridge = others.filter((other) => !peers.includes(other));
        // It waits for its peers, while its clients still reach both sides.
        if (aim.holds && bridge.length > 0)
          return during(aim, { kind: 'bridge', sides: [[node], peers], bridge });
        const drawn = peers.filter((_, i) => ((variant >> (i % 16)) & 1) === 1);
        const beside = drawn.length === others.length ? [] : drawn;
        const rest = others.filter((other) => !beside.includes(other));
        return during(aim, { kind: 'partition', sides: [[node, ...beside], rest] });
      },
    },
  },
  isolate: {
    ...partition,
    title: 'each of these nodes is cut off from every other node',
    form: form(
      nodeRefs.describe('Cuts each of these nodes off from every other node.'),
      'links',
      (value) => ({ kind: 'isolate', nodes: value }),
    ),
    write: asVerb,
    text: (fault) => {
      const each = verb(fault.nodes.length, 'is', 'are each');
      return `${list(fault.nodes)} ${each} cut off from all other nodes`;
    },
  },
  'one-way': {
    ...partition,
    title: 'messages are lost in one direction only',
    form: form(
      z
        .strictObject({
          from: nodeRefs.describe('The senders whose messages are lost.'),
          to: nodeRefs.describe('The receivers. Messages in the other direction still arrive.'),
        })
        .describe('Loses messages in one direction.'),
      'links',
      (value) => ({ kind: 'one-way', ...value }),
    ),
    write: ({ kind, ...value }) => ({ [kind]: value }),
    text: (fault, nodes) => oneWayText(fault.from, fault.to, nodes),
    aimed: {
      'one-way': (aim) => {
        const [from, to] = aim.variant & 1 ? [[aim.node], aim.others] : [aim.others, [aim.node]];
        return during(aim, { kind: 'one-way', from, to });
      },
    },
  },
  bridge: {
    ...partition,
    title: 'two sides see each other only through the nodes of the bridge',
    form: form(
      z
        .strictObject({
          sides,
          bridge: nodeRefs.describe('The nodes that both sides can still talk to.'),
        })
        .describe('Two sides that see each other only through a bridge.'),
      'links',
      (value) => ({ kind: 'bridge', ...value }),
    ),
    write: ({ kind, ...value }) => ({ [kind]: value }),
    text: (fault) => `${sidesText(fault.sides)} see each other only through ${list(fault.bridge)}`,
  },
  'majorities-ring': {
    ...partition,
    title: 'every node sees a majority, but no two nodes see the same one',
    form: form(yes.describe('Each node sees a majority, no two the same one.'), 'links', () => ({
      kind: 'majorities-ring',
    })),
    write: (fault) => ({ [fault.kind]: true }),
    text: () => 'every node sees a majority, but no two see the same one',
  },
  'random-halves': {
    ...partition,
    title: 'the network is partitioned into two random halves',
    form: form(yes.describe('Partitions the cluster into two random halves.'), 'links', () => ({
      kind: 'random-halves',
    })),
    write: (fault) => ({ [fault.kind]: true }),
    text: performedAsAnother,
  },
  'random-partition': {
    ...partition,
    title: 'a partition of random shape, unless another partition is active',
    form: form(
      yes.describe('A partition of random shape: halves, isolate, one-way, bridge, ring.'),
      'links',
      () => ({ kind: 'random-partition' }),
    ),
    write: (fault) => ({ [fault.kind]: true }),
    text: performedAsAnother,
  },
  'region-partition': {
    ...partition,
    title: 'each of these regions is cut off from every other region',
    form: form(
      z
        .union([z.string(), z.array(z.string()).min(1)], { error: 'expected a region or a list' })
        .transform((value) => (typeof value === 'string' ? [value] : value))
        .describe('Cuts these regions off from all others.'),
      'regions',
      (value) => ({ kind: 'region-partition', regions: value }),
    ),
    write: (fault) => ({ 'region-partition': fault.regions }),
    text: performedAsAnother,
  },
  flapping: {
    ...partition,
    title: 'a partition starts and heals repeatedly',
    form: form(
      z
        .strictObject({
          sides,
          down: duration.describe('How long the partition lasts each time.'),
          up: duration.describe('How long the links work in between.'),
        })
        .describe('A partition that starts and heals repeatedly.'),
      'links',
      ({ sides, down, up }) => ({ kind: 'flapping', sides, downUs: down, upUs: up }),
    ),
    write: (fault) => {
      const { sides, downUs, upUs } = fault;
      return { flapping: { sides, down: formatDuration(downUs), up: formatDuration(upUs) } };
    },
    text: (fault) => {
      const turns = `${ms(fault.downUs)} down, ${ms(fault.upUs)} up`;
      return `the network splits and heals repeatedly (${turns}): ${sidesText(fault.sides)}`;
    },
  },
} satisfies Partial<Rows>;

function oneWayText(from: readonly string[], to: readonly string[], nodes: number): string {
  const isAll = new Set([...from, ...to]).size === nodes;
  const [one] = from;
  if (isAll && from.length === 1) return `one-way partition: all messages from ${one} are lost`;
  if (isAll && to.length === 1) return `one-way partition: all messages to ${to[0]} are lost`;
  return `one-way partition: messages from ${list(from)} to ${list(to)} are lost`;
}

/** `n1 n4 | n2 n3 n5` */
function sidesText(groups: readonly (readonly string[])[]): string {
  return groups.map((group) => group.join(' ')).join(' | ');
}
