/** A run whose events grow without bound ends early and names them. A busy run does not. */
import { expect, test } from 'vitest';
import { EndlessError, run, timed, World } from '../../sim/engine/index.ts';
import type { AnyMessage, AnyProtocol, Effects } from '../../sim/engine/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { loadScenario, prepare } from '../../sim/scenario/index.ts';
import { maelstrom, nodeWith } from '../maelstrom/harness.ts';
import { slow } from '../helpers/slow.ts';

type Message = AnyMessage & { id?: string; n?: number };
type Actions = Effects<Message, 'tick' | 'resume'>;
interface State {
  ticks: number;
  seen: Record<string, true>;
}
type Tick = (state: State, effects: Actions, ticks: number) => unknown;
type Receive = (state: State, from: string, message: Message, effects: Actions) => unknown;

/** Each node runs `tick` every `everyMs`, and `receive` for each message. */
interface System {
  nodes?: number;
  seconds?: number;
  latencyMs?: number;
  everyMs?: number;
  tick: Tick;
  receive?: Receive;
}

function runWith(system: System) {
  const { nodes = 3, seconds = 60, latencyMs = 1, everyMs = 1000, tick, receive } = system;
  const text = `name: storm\nprotocol: raft\nduration: ${seconds}s\ncluster_config: { nodes: 3 }`;
  const loaded = loadScenario(text, { file: 'storm.yaml', catalogue });
  if (!loaded.ok) throw new Error('the scenario is invalid');
  const { world: config, limits } = prepare(loaded.scenario, { seed: '1', catalogue });
  const protocol = {
    name: 'storm',
    durable: [],
    start(_durable: null, _options: unknown, effects: Actions) {
      effects.setTimer('tick', everyMs, everyMs);
      return { ticks: 0, seen: {} };
    },
    onMessage: new Proxy({}, { get: () => receive }),
    onTimer: {
      resume: (_state: State, effects: Actions, key: string) =>
        effects.send(key.split(' ')[0] as string, { type: 'Nack' }),
      tick(state: State, effects: Actions) {
        effects.setTimer('tick', everyMs, everyMs);
        tick(state, effects, state.ticks++);
      },
    },
    observe: () => ({}),
  } as unknown as AnyProtocol;
  const network = { ...config.network, latencyUs: 1000 * latencyMs };
  const own = { protocol, nodes, network, clients: null, invariants: [] };
  const world = new World({ ...config, ...own }, timed);
  try {
    return { ...run(world, limits), message: '' };
  } catch (error) {
    if (!(error instanceof EndlessError)) throw error;
    return { reason: error.reason, events: world.counters.events, message: error.message };
  }
}

function toAll(effects: Actions, message: Message) {
  for (const to of effects.nodes) if (to !== effects.self) effects.send(to, message);
}
const once =
  (act: (effects: Actions) => void): Tick =>
  (_state, effects, ticks) =>
    ticks === 0 && act(effects);
const answer =
  (type: string): Receive =>
  (_state, from, _message, effects) =>
    effects.send(from, { type });
const greet = (effects: Actions) => toAll(effects, { type: 'Hello' });
/** As in a Linux process. */
const costly =
  (receive: Receive): Receive =>
  (state, from, message, effects) => {
    effects.addWork?.(100);
    receive(state, from, message, effects);
  };
/** Every seventh answer waits, as that of an interrupted thread does. */
const interrupted: Receive = (state, from, message, effects) => {
  if (++state.ticks % 7 === 0) effects.setTimer('resume', 1.5, 1.5, `${from} ${state.ticks}`);
  else answer('Nack')(state, from, message, effects);
};
const flood: Receive = (_state, _from, message, effects) => toAll(effects, message);

const storms: Record<string, [System, RegExp, number]> = {
  'errors that answer errors': [
    { tick: once(greet), receive: answer('Error') },
    /answer errors with errors.*\n {2}100 % Error, such as n\d → n\d/,
    40_000,
  ],
  'exchanges that pile up': [
    { tick: (_, effects) => greet(effects), receive: answer('Nack') },
    /ever more exchanges.*\n {2}100 % Nack/,
    200_000,
  ],
  'costly exchanges that pile up': [
    { everyMs: 100, tick: (_, effects) => greet(effects), receive: costly(answer('Nack')) },
    /ever more exchanges.*\n {2}100 % Nack/,
    30_000,
  ],
  'costly exchanges with interruptions': [
    { everyMs: 100, tick: (_, effects) => greet(effects), receive: costly(interrupted) },
    /ever more exchanges.*\n {2}\d+ % Nack/,
    40_000,
  ],
  'a fixed number of exchanges that would exceed max_events': [
    { nodes: 25, tick: once(greet), receive: answer('Nack') },
    /exchange of messages never ends.*\n {2}100 % Nack/,
    500_000,
  ],
  'a flood that forgets what it has seen': [
    { nodes: 5, tick: once(greet), receive: flood },
    /messages multiply.*\n {2}100 % Hello/,
    100_000,
  ],
  'a flood that fills the queue': [
    { nodes: 60, tick: once(greet), receive: flood },
    /repeat:\n {2}100 % Hello/,
    100_000,
  ],
  'a timer of no duration': [
    { everyMs: 0, tick() {} },
    /no time passes.*\n {2}100 % timer tick, such as at n\d/,
    200_000,
  ],
  'an exchange without latency': [
    { latencyMs: 0, tick: once(greet), receive: answer('Nack') },
    /no time passes.*\n {2}100 % Nack/,
    200_000,
  ],
};

slow.each(Object.entries(storms))('%s ends early', (_name, [system, text, mostEvents]) => {
  const ended = runWith(system);
  expect(ended.reason).toBe('storm');
  expect(ended.message).toMatch(text);
  expect(ended.events).toBeLessThan(mostEvents);
});

test('a storm always ends at the same event', () => {
  const system = { tick: once(greet), receive: answer('Error') };
  expect(runWith(system)).toEqual(runWith(system));
});

function gossip(state: State, from: string, message: Message, effects: Actions) {
  if (message.type === 'Ack') return;
  effects.send(from, { type: 'Ack' });
  if (state.seen[String(message.id)] === undefined) toAll(effects, message);
  state.seen[String(message.id)] = true;
}
function publish(effects: Actions, count: number, ticks = 0) {
  for (let i = 0; i < count; i++)
    toAll(effects, { type: 'News', id: `${effects.self} ${ticks} ${i}` });
}

const busy: Record<string, System> = {
  'gossip among 25 nodes': {
    nodes: 25,
    seconds: 10,
    tick: (_, e, n) => publish(e, 1, n),
    receive: gossip,
  },
  'a burst of gossip': {
    nodes: 25,
    seconds: 2,
    tick: once((e) => publish(e, 10)),
    receive: gossip,
  },
  'a transfer early in a long run': {
    seconds: 7000,
    tick: once((effects) => toAll(effects, { type: 'Chunk', n: 0 })),
    receive: (_state, from, { n = 0 }, effects) =>
      n < 60_000 && effects.send(from, { type: 'Chunk', n: n + 1 }),
  },
  'costly tokens that circulate': { tick: once(greet), receive: costly(answer('Token')) },
  'costly gossip': {
    nodes: 25,
    seconds: 2,
    tick: once((e) => publish(e, 10)),
    receive: costly(gossip),
  },
  'tokens that circulate': { tick: once(greet), receive: answer('Token') },
  'heartbeats every millisecond': {
    everyMs: 1,
    seconds: 40,
    tick: (_, e) => greet(e),
    receive() {},
  },
};

slow.each(Object.entries(busy))('%s runs to its end', (_name, system) => {
  const { reason, events } = runWith(system);
  expect(reason).toBe('time');
  expect(events).toBeGreaterThan(250_000);
});

slow('Maelstrom nodes that answer errors with errors are inconclusive', async () => {
  const node = nodeWith(
    'storm',
    `if (body.type !== 'echo') return reply({ type: 'error', code: 10 });
     send(dest === 'n0' ? 'n1' : 'n0', { type: 'hello' });
     reply({ echo: body.echo });`,
  );
  const { code, out, err } = await maelstrom(node, '-w echo');
  expect(out + err).toMatch(/100 % error, such as n\d → n\d code=10/);
  expect(code).toBe(3);
});
