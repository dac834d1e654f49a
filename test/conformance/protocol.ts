/** What every protocol has to satisfy. Call it once for each entry of the table of protocols. */
import { describe, expect, test } from 'vitest';
import {
  crash,
  EventKind,
  eventIdentity,
  fingerprintText,
  isForkable,
  run,
  runPrefix,
  timed,
  World,
  type AnyMessage,
  type Effects,
  type WorldConfig,
} from '../../sim/engine/index.ts';
import { finish, hashPlain, mixNumber, mixString } from '../../sim/engine/hash.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { formatProblems, loadScenario, prepare } from '../../sim/scenario/index.ts';
import type { Prepared, ProtocolEntry } from '../../sim/scenario/index.ts';
import { amount, isSoak } from '../helpers/amount.ts';
import { scenariosOf } from './scenarios.ts';

/** A node outside the cluster. Its messages may be stale, or meant for another node. */
const STRANGER = 'n99';
/** The stranger repeats one in this many messages. */
const OVERHEARD = 5;
/** The runs of two seeds differ within these. */
const FIRST_EVENTS = 50;

/** Four nodes and two clients, with crashes, pauses, and late, lost, duplicated or old messages. */
function hostile({ name }: ProtocolEntry): string {
  return `
name: conformance of ${name}
protocol: ${name}
cluster_config: { nodes: 4 }
network_assumptions: { latency_ms: 5, duplicate: 0.2 }
workload: { clients: 2 }
random_faults: { kinds: [crashes, pauses, messages], every: 1s, until: 3s }
duration: 4s
`;
}

function open(entry: ProtocolEntry, text: string, seed: string, careful = true): Prepared {
  const loaded = loadScenario(text, { file: `${entry.name}.yaml`, catalogue });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  return prepare(loaded.scenario, { seed, catalogue, careful });
}

export function protocolConformance(entry: ProtocolEntry): void {
  const unjudged = (seed: string): Prepared => {
    const prepared = open(entry, hostile(entry), seed);
    return { ...prepared, world: { ...prepared.world, invariants: [] } };
  };

  let first: Observed | undefined;
  const firstRun = (): Observed => (first ??= observe(unjudged('1')));

  describe(entry.name, () => {
    test('is deterministic: the same seed gives the same run, and another seed another', () => {
      expect(observe(unjudged('1')).receipt).toBe(firstRun().receipt);
      const [one, other] = ['1', '2'].map((seed) => observe(unjudged(seed), FIRST_EVENTS).receipt);
      expect(other).not.toBe(one);
    });

    test('keeps and sends plain data only', () => {
      expect(firstRun().notPlain).toEqual([]);
    });

    test('never throws on messages that are late, come twice, or come from a stranger', () => {
      const { world: config, limits } = unjudged('strangers');
      const overheard = { count: 0 };
      const world = new World(withStranger(config, overheard), timed);
      run(world, limits);
      expect(world.violation).toBe(null);
      const isSilent = Object.keys(world.protocol.onMessage).length === 0;
      if (!isSilent) expect(overheard.count).toBeGreaterThan(5);
    });

    test('restarts from its disk at any moment, and never mutates the disk contents', () => {
      const { world: config } = unjudged('restarts');
      const world = new World({ ...config, director: null }, timed);
      for (let ms = 100; ms <= 2000; ms += 95) {
        run(world, { untilUs: ms * 1000, maxEvents: 100_000 });
        const fork = world.fork();
        const index = (ms / 5) % 4;
        crash(fork, index);
        const durable = fork.nodes[index]?.durable ?? null;
        const before = hashPlain(0, durable);
        fork.start(index);
        expect(fork.nodes[index]?.state, `at ${ms} ms`).not.toBe(null);
        run(fork, { untilUs: (ms + 200) * 1000, maxEvents: 100_000 });
        expect(fork.violation).toBe(null);
        expect(hashPlain(0, durable), `at ${ms} ms`).toBe(before);
      }
    });

    // A monitor that compares such an object by identity sees a change in a fork, and only there.
    test('has no monitor that keeps an object which a fork copies', () => {
      const kept = new Set<string>();
      for (const text of [hostile(entry), ...(isSoak ? scenariosOf(entry) : [])]) {
        const { world: config, prefix, limits } = open(entry, text, '1', false);
        if (config.nodes > 9) continue;
        const world = new World(config, timed);
        runPrefix(world, prefix);
        for (let maxEvents = 1; maxEvents < amount(30, 70); maxEvents++) {
          const held = objectsIn(world.watchers, new Set([world]));
          for (const { state } of world.nodes)
            for (const path of copiedAmong(held, state, 'state')) kept.add(path);
          if (run(world, { ...limits, maxEvents }).reason !== 'events') break;
        }
      }
      expect([...kept]).toEqual([]);
    });
  });
}

/** The types of messages that occur neither in a hostile run nor in the protocol's scenarios. */
export function unsentTypes(entry: ProtocolEntry): string[] {
  const seen = new Set<string>();
  const note = ({ world: config, prefix, continues, limits }: Prepared) => {
    const world: World = new World({ ...config, invariants: [] }, timed, {
      afterEvent: (_view, { event }) => {
        if (event.kind === EventKind.message) seen.add((event.payload as AnyMessage).type);
      },
    });
    if (runPrefix(world, prefix) === null && continues) run(world, limits);
  };
  const types = Object.keys(entry.create([]).onMessage);
  const missing = () => types.filter((type) => !seen.has(type));
  for (const text of [hostile(entry), ...scenariosOf(entry)]) {
    if (missing().length > 0) note(open(entry, text, '1'));
  }
  return missing();
}

interface Observed {
  /** A hash over the times and names of all events, and over the last state. */
  readonly receipt: string;
  /** The paths of what is not plain data, in the messages and the last state. */
  readonly notPlain: readonly string[];
}

function observe({ world: config, limits }: Prepared, maxEvents = limits.maxEvents): Observed {
  const odd = new Set<string>();
  let hash = 0;
  const world: World = new World(config, timed, {
    beforeEvent(event) {
      hash = mixNumber(mixString(hash, eventIdentity(world, event)), event.at);
    },
    afterEvent() {},
    onSend: ({ payload }) => notPlain(payload, false).forEach((path) => odd.add(path)),
  });
  run(world, { ...limits, maxEvents });
  for (const { state } of world.nodes) notPlain(state, true).forEach((path) => odd.add(path));
  return { receipt: `${finish(hash)} ${fingerprintText(world)}`, notPlain: [...odd] };
}

/** Forks share frozen objects. */
const isCopied = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Object.isFrozen(value);

function objectsIn(value: unknown, seen: Set<unknown>): Set<unknown> {
  if (!isCopied(value) || seen.has(value) || ArrayBuffer.isView(value)) return seen;
  seen.add(value);
  const items = value instanceof Map || value instanceof Set ? [...value] : Object.values(value);
  // The forks of a log or a table share its entries.
  if (!('toPlain' in value)) for (const item of items) objectsIn(item, seen);
  return seen;
}

/** The paths of the objects in a state that a fork copies and that are among `held`. */
function copiedAmong(held: ReadonlySet<unknown>, value: unknown, path: string): string[] {
  if (!isCopied(value)) return [];
  if (held.has(value)) return [path];
  if (isForkable(value)) return [];
  return Object.entries(value).flatMap(([key, item]) => copiedAmong(held, item, `${path}.${key}`));
}

/** The paths of what is neither plain nor, where that is allowed, a value that can fork. */
function notPlain(value: unknown, mayFork: boolean, path = ''): string[] {
  if (typeof value === 'number') return Number.isFinite(value) ? [] : [`${path}: ${value}`];
  if (value === null || ['string', 'boolean', 'undefined'].includes(typeof value)) return [];
  if (typeof value !== 'object') return [`${path}: a ${typeof value}`];
  if (isForkable(value)) return mayFork ? [] : [`${path}: a value that can fork`];
  const prototype: unknown = Object.getPrototypeOf(value);
  const isPlain = prototype === Object.prototype || prototype === Array.prototype;
  if (!isPlain && prototype !== null) return [`${path}: a ${value.constructor.name}`];
  return Object.entries(value).flatMap(([key, item]) => {
    return notPlain(item, mayFork, Array.isArray(value) ? `${path}[]` : `${path}.${key}`);
  });
}

/**
 * The same cluster, but a stranger occasionally repeats a message that a node has just received.
 */
function withStranger(config: WorldConfig, overheard: { count: number }): WorldConfig {
  const { protocol } = config;
  let messages = 0;
  const onMessage = Object.fromEntries(
    Object.entries(protocol.onMessage).map(([type, handler]) => [
      type,
      (...[state, from, message, effects]: Parameters<typeof handler>) => {
        handler(state, from, message, effects);
        if (++messages % OVERHEARD !== 0) return;
        overheard.count++;
        handler(state, STRANGER, message, deafTo(effects));
      },
    ]),
  );
  return { ...config, protocol: { ...protocol, onMessage } };
}

/** Drops the replies to the stranger. */
function deafTo(effects: Effects<AnyMessage, string>): Effects<AnyMessage, string> {
  const deaf = Object.create(effects) as Effects<AnyMessage, string>;
  const send = (to: string, message: AnyMessage) => {
    if (to !== STRANGER) effects.send(to, message);
  };
  return Object.assign(deaf, { send });
}
