/**
 * A fork has every field of its parent, also those that only programs or very long runs set.
 * `fork.ts` has the property of whole runs, which the conformance suite gives every kind of fault.
 */
import { expect, test } from 'vitest';
import { ClientRuntime, Clock, defaultNetwork, Disk, EventQueue } from '../../sim/engine/index.ts';
import { Network, NodeRuntime, PendingEvents } from '../../sim/engine/index.ts';
import { StormWatch } from '../../sim/engine/network/storm.ts';
import { echoWorld } from '../helpers/worlds/echo.ts';
import { comparedFields, difference } from './difference.ts';

interface Part {
  fork(): object;
}

/** A value that no constructor makes. It must be forked where its field's real value is. */
class Mark {
  fork(): Mark {
    return new Mark();
  }
}

const write = { token: 1, fields: {}, barrier: true, outbox: [] };
const timer = {
  name: 'a',
  key: 'b',
  armed: true,
  deadline: 1,
  lengthUs: 5,
  queuedAt: 2,
  slot: 3,
  cause: 4,
};
/** The fields whose content a fork reads. */
const examples: Readonly<Record<string, unknown>> = {
  writes: [write],
  timers: new Map([['a/b', timer]]),
  twin: { state: {}, disk: new Disk(), timers: [timer] },
  lastArrival: new Map([[1, 2]]),
  watchers: [],
  lookouts: [],
  owner: undefined,
};
/** These follow from the configuration. */
const derived = new Set(['keepsOrder', 'isUniform']);

function otherThan(value: unknown): unknown {
  if (typeof value === 'number') return value + 7;
  if (typeof value === 'boolean') return !value;
  if (value instanceof Set) return new Set(['mark']);
  if (Array.isArray(value) && value.length === 0) return [new Mark()];
  return value ?? new Mark();
}

/** Each part has the fields that its forks may share, because they never change in place. */
// prettier-ignore
const parts: readonly (readonly [name: string, create: () => object, shared: string[]])[] = [
  ['a world', () => echoWorld({ clients: 1 }).world, [
    'protocol', 'options', 'nodeIds', 'actorIndex', 'decisionsSoFar', 'struck', 'hits', 'spans',
    'exits', 'noted', 'lastFault', 'excused', 'outcomes', 'heldParts', 'usage',
    'violation', 'known',
  ]],
  ['a node', () => new NodeRuntime('n1', 0, {}), [
    'destroyedDisk', 'sentAt', 'wroteAt', 'scriptAnswers', 'archive', 'hashes',
  ]],
  ['a client', () => new ClientRuntime('c1', 0, {}), ['open', 'delivered']],
  ['a disk', () => new Disk(), [
    'durable', 'believed', 'syncedAtStart', 'failpoints', 'slowdowns', 'fileCalls',
  ]],
  ['a clock', () => new Clock(), []],
  ['the network', () => new Network(defaultNetwork), ['config', 'dropped', 'moved']],
  ['the pending events', () => new PendingEvents(), ['heldSlots']],
  ['the queue', () => new EventQueue(), []],
  ['the watch for storms', () => new StormWatch(), ['samples']],
];

test.each(parts)('a fork of %s has every field, and shares no mutable one', (_, create, shared) => {
  const parent = create() as Part & Record<string, unknown>;
  const fields = comparedFields(parent).filter((field) => !derived.has(field));
  for (const field of fields) {
    parent[field] = field in examples ? examples[field] : otherThan(parent[field]);
  }
  const fork = parent.fork() as Record<string, unknown>;
  expect(difference(fork, parent)).toBeNull();
  const same = fields.filter((one) => typeof fork[one] === 'object' && fork[one] === parent[one]);
  expect(same).toEqual(shared);
});
