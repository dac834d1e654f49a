/**
 * The cost of simulating programs: a small program compared with the same logic as a protocol and
 * in real Node, and redlock over three Redis servers.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run, timed, World, type AnyProtocol } from '../../sim/engine/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { openScenario } from '../../sim/load/run/open.ts';
import type { Subject } from '../../sim/load/run/subject.ts';

const NODES = 5;
const EVENTS = 100_000;
const ROUNDS = 3;
const LOCK_RUNS = 100;
const PLAIN_MS = 2000;

/** Sends a message to its next peer every 10 ms. */
const small = `
import { createSocket } from 'node:dgram';
const { PEERS = '', EVERY = '10' } = process.env;
const peers = PEERS.split(',');
const socket = createSocket('udp4');
let heard = 0;
let said = 0;
socket.on('message', () => heard++);
socket.bind(7000);
setInterval(() => socket.send('tick', 7000, peers[said++ % peers.length]), Number(EVERY));`;

interface Cost {
  readonly events: number;
  readonly cpu_seconds: number;
  readonly events_per_cpu_second: number;
}
function costOf(events: number, seconds: number): Cost {
  const rate = Math.round(events / seconds);
  return { events, cpu_seconds: Math.round(1000 * seconds) / 1000, events_per_cpu_second: rate };
}
function cpuSeconds(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

async function open(text: string, file: string): Promise<Subject> {
  const opened = await openScenario(text, file, catalogue);
  if (!opened.ok) throw new Error(opened.problems.map(({ message }) => message).join('\n'));
  return opened.open;
}

/** The best of several rounds. Each has its own seed, because a repeated run would be cached. */
function best(events: number, makeWorld: (round: number) => World): Cost {
  let seconds = Infinity;
  for (let round = 0; round < ROUNDS; round++) {
    const world = makeWorld(round);
    const work = () => run(world, { untilUs: Infinity, maxEvents: events });
    seconds = Math.min(seconds, cpuSeconds(work));
    const { violation, counters } = world;
    if (violation !== null) throw new Error(violation.message);
    if (counters.events !== events) throw new Error(`${counters.events} of ${events} events`);
  }
  return costOf(events, seconds);
}

async function smallInSimulation(folder: string): Promise<(round: number) => World> {
  const names = Array.from({ length: NODES }, (_, i) => `small-${i + 1}`);
  const programs = { small: { run: './small.ts', count: NODES, env: { PEERS: names.join() } } };
  const text = JSON.stringify({ name: 'small programs', programs, duration: '1h' });
  const scenario = await open(text, join(folder, 'small.yaml'));
  return (round) => new World(scenario.prepare(`bench ${round}`).world, timed);
}

/** The same logic as a protocol, in the same network. */
function smallForEngine(model: World): World {
  interface State {
    heard: number;
    said: number;
  }
  const protocol = {
    name: 'small',
    paper: 'none',
    durable: [],
    start(_durable: null, _options: unknown, effects: { setTimer: Timer }): State {
      effects.setTimer('tick', 10, 10);
      return { heard: 0, said: 0 };
    },
    onMessage: { Tick: (state: State) => void state.heard++ },
    onTimer: {
      tick(state: State, effects: { setTimer: Timer; send: Send; nodes: readonly string[] }) {
        const peer = effects.nodes[state.said++ % NODES] as string;
        effects.send(peer, { type: 'Tick' });
        effects.setTimer('tick', 10, 10);
      },
    },
    onRequest() {},
    observe: (state: never) => model.protocol.observe(state),
  };
  const { config } = model;
  const own = protocol as unknown as AnyProtocol;
  return new World({ ...config, protocol: own, invariants: [] }, timed);
}
type Timer = (name: string, from: number, to: number) => void;
type Send = (to: string, message: { readonly type: string }) => void;

/** The program in real Node, sending to itself. Each beat is a timer and a message, as above. */
function smallInNode(folder: string): Cost {
  const tail = `
    const start = process.cpuUsage();
    setTimeout(() => {
      const { user, system } = process.cpuUsage(start);
      console.log(JSON.stringify([heard + said, (user + system) / 1e6]));
      process.exit();
    }, ${PLAIN_MS});`;
  const file = join(folder, 'plain.mjs');
  writeFileSync(file, small + tail);
  const env = { ...process.env, NODE_OPTIONS: '', PEERS: '127.0.0.1', EVERY: '1' };
  const said = execFileSync(process.execPath, [file], { env, encoding: 'utf8' });
  return costOf(...(JSON.parse(said) as [number, number]));
}

/**
 * Redlock over three Redis servers, without its scripted faults. Packages are loaded beforehand.
 */
async function lockBench(): Promise<object> {
  const file = 'scenarios/programs/lock.yaml';
  const text = readFileSync(file, 'utf8').replace(/^(faults|expect):.*\n( .*\n)*/gm, '');
  const scenario = await open(text, file);
  const [first, ...later] = Array.from({ length: 1 + ROUNDS }, (_, round) => {
    let events = 0;
    const seconds = cpuSeconds(() => {
      for (let i = 0; i < LOCK_RUNS; i++) {
        const { world: config, limits } = scenario.prepare(`bench ${round} ${i}`);
        events += run(new World(config, timed), limits).events;
      }
    });
    const aMinute = Math.round((60 * LOCK_RUNS) / seconds);
    return { runs: LOCK_RUNS, runs_per_cpu_minute: aMinute, ...costOf(events, seconds) };
  });
  // The first round mostly measures the JIT compiler.
  return { first, warm: later.toSorted((a, b) => a.cpu_seconds - b.cpu_seconds)[0] };
}

export async function programsBench(): Promise<object> {
  const folder = mkdtempSync(join(tmpdir(), 'bench-'));
  try {
    writeFileSync(join(folder, 'small.ts'), small);
    const makeWorld = await smallInSimulation(folder);
    const simulated = best(EVENTS, makeWorld);
    const engine = best(10 * EVENTS, () => smallForEngine(makeWorld(0)));
    const plain = smallInNode(folder);
    const times = ({ events_per_cpu_second: rate }: Cost) =>
      Math.round((100 * rate) / simulated.events_per_cpu_second) / 100;
    return {
      small: { simulated, engine, plain },
      faster_than_simulated: { engine: times(engine), plain: times(plain) },
      redlock_three_redis: await lockBench(),
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
