/**
 * The example class in a simulator such as a user would write: a queue of events, lost messages,
 * restarts and two checks. It records, shrinks and explains nothing.
 */
import seedrandom from 'seedrandom';
import { Raft, type Message, type Saved } from '../examples/consensus/raft.ts';

interface Event {
  at: number;
  readonly node: string;
  readonly act: () => void;
  readonly everyMs?: number;
}

const NODES = ['n1', 'n2', 'n3'];
const LONGEST_DELAY_MS = 20;
const SHARES = { loss: 0.05, restart: 0.005, request: 0.1 };

/** Performs this many events, and throws if the class fails a check. */
export function runByHand(seed: number, events: number): number {
  const random = seedrandom(String(seed));
  const rafts = new Map<string, Raft>();
  const disks = new Map<string, Saved>();
  const facts = new Map<string, unknown>();
  let queue: Event[] = [];
  let now = 0;
  let current = '';

  const add = (event: Event): Event => (queue.push(event), event);
  const timers = {
    setTimeout: (act: () => void, ms: number) => add({ at: now + ms, node: current, act }),
    setInterval: (act: () => void, everyMs: number) =>
      add({ at: now + everyMs, node: current, act, everyMs }),
    clearTimeout: (timer: Event) => (queue = queue.filter((one) => one !== timer)),
  };

  function start(id: string): void {
    const send = (node: string, message: Message): void => {
      const copy = structuredClone(message);
      const act = () => rafts.get(node)?.receive(id, copy);
      if (random() > SHARES.loss) add({ at: now + random() * LONGEST_DELAY_MS, node, act });
    };
    const storage = {
      load: () => structuredClone(disks.get(id) ?? null),
      save: (saved: Saved) => void disks.set(id, structuredClone(saved)),
    };
    const peers = NODES.filter((node) => node !== id);
    current = id;
    queue = queue.filter(({ node }) => node !== id);
    rafts.set(id, new Raft({ id, peers, members: NODES, send, storage, snapshotEvery: 3 }));
  }

  function expectOne(what: string, value: unknown): void {
    if (!facts.has(what)) facts.set(what, value);
    if (facts.get(what) !== value) throw new Error(`seed ${seed}: ${what} is not unique`);
  }

  function step(count: number): void {
    const event = queue.sort((a, b) => a.at - b.at).shift() as Event;
    now = event.at;
    current = event.node;
    if (event.everyMs !== undefined) add(event).at += event.everyMs;
    event.act();
    const raft = rafts.get(current) as Raft;
    if (raft.role === 'leader') expectOne(`the leader of term ${raft.term}`, current);
    expectOne(`the data at index ${raft.lastApplied}`, raft.data['x']);
    if (raft.role === 'leader' && random() < SHARES.request) void raft.put('x', count);
    if (random() < SHARES.restart) start(current);
  }

  const real = { setTimeout, setInterval, clearTimeout };
  const realRandom = Math.random;
  Object.assign(globalThis, timers);
  Math.random = random;
  try {
    NODES.forEach(start);
    for (let count = 0; count < events; count++) step(count);
  } finally {
    Object.assign(globalThis, real);
    Math.random = realRandom;
  }
  return events;
}
