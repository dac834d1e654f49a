/**
 * A tiny protocol over connections. The first nodes are servers that grant a lock and track it in
 * memory, so a restart forgets it. The others connect, request the lock and release it. A client
 * with grants from a majority of servers holds the lock. A server needs one `Teach` after each
 * start.
 */
import { defaultDisk, defaultNetwork, erase, timed, World } from '../../sim/engine/index.ts';
import type { Effects, Invariant, Protocol, StreamPart } from '../../sim/engine/index.ts';
import type { NetworkConfig, Strategy, WorldConfig } from '../../sim/engine/index.ts';
import { Timeline, type TimelineEntry } from '../../sim/faults/index.ts';
import { performFault } from '../../sim/faults/kinds/table.ts';

export interface LockdState {
  /** On the disk of a server: how often it has lent the lock. */
  loans: number;
  holder: string | null;
  isTaught: boolean;
  servers: number;
  /** The servers that have granted this node the lock. */
  lenders: string[];
  /** Open connections by key: the peer, and whether this end initiated the connection. */
  open: Record<string, { peer: string; up: boolean }>;
  connected: number;
  holds: boolean;
  /** The `Note` values received on each connection, in order of arrival. */
  notes: Record<string, number[]>;
  /** The connections that were reset. */
  resets: string[];
}

type Word = 'Connect' | 'Accept' | 'Ask' | 'Unknown' | 'Teach' | 'Lend' | 'Return' | 'Reset';
type Message =
  | { readonly type: Word; readonly stream: StreamPart }
  | {
      readonly type: 'Note';
      readonly number: number;
      readonly stream: StreamPart;
    }
  /** Outside of any stream. */
  | { readonly type: 'Forget'; readonly key: string };
type Timer = 'want' | 'done';
type Actions = Effects<Message, Timer>;

/** With `idle`, no node requests the lock by itself. */
export const defaultOptions = { idle: false, servers: 1 };

export const protocol: Protocol<LockdState, Message, Timer, typeof defaultOptions> = {
  name: 'lockd',
  paper: 'none',
  durable: ['loans'],
  start(durable, { idle, servers }, effects) {
    const isServer = effects.nodes.indexOf(effects.self) < servers;
    if (!isServer && !idle) effects.setTimer('want', 1, 50);
    return {
      loans: durable?.loans ?? 0,
      holder: null,
      isTaught: false,
      servers,
      lenders: [],
      open: {},
      connected: 0,
      holds: false,
      notes: {},
      resets: [],
    };
  },
  onMessage: {
    Connect(state, from, { stream: { key } }, effects) {
      state.open[key] = { peer: from, up: false };
      say(state, key, 'Accept', effects);
    },
    Accept(state, _from, { stream: { key } }, effects) {
      say(state, key, 'Ask', effects);
    },
    Ask(state, from, { stream: { key } }, effects) {
      if (state.open[key] === undefined) refuse(from, key, effects);
      else if (state.isTaught) lend(state, from, key, effects);
      else say(state, key, 'Unknown', effects);
    },
    Unknown(state, _from, { stream: { key } }, effects) {
      say(state, key, 'Teach', effects);
    },
    Teach(state, from, { stream: { key } }, effects) {
      if (state.open[key] === undefined) return refuse(from, key, effects);
      state.isTaught = true;
      lend(state, from, key, effects);
    },
    Lend(state, from, _message, effects) {
      if (!state.lenders.includes(from)) state.lenders.push(from);
      if (state.lenders.length * 2 <= state.servers) return;
      state.holds = true;
      effects.setTimer('done', 20, 50);
    },
    Return(state, from, { stream: { key } }, effects) {
      if (state.open[key] === undefined) refuse(from, key, effects);
      else if (state.holder === from) state.holder = null;
    },
    Note(state, _from, { number, stream: { key } }) {
      (state.notes[key] ??= []).push(number);
    },
    Forget(state, _from, { key }) {
      delete state.notes[key];
    },
    Reset(state, _from, { stream: { key } }) {
      delete state.open[key];
      state.resets.push(key);
    },
  },
  onTimer: {
    want(state, effects) {
      effects.setTimer('want', 60, 100);
      for (const peer of effects.nodes.slice(0, state.servers)) {
        const key = keyTo(state, peer);
        if (key !== undefined) {
          say(state, key, 'Ask', effects);
          continue;
        }
        const fresh = `${effects.self}:${++state.connected}:${effects.choose(1_000_000)}`;
        state.open[fresh] = { peer, up: true };
        say(state, fresh, 'Connect', effects);
      }
    },
    done(state, effects) {
      state.holds = false;
      for (const peer of state.lenders) {
        const key = keyTo(state, peer);
        if (key !== undefined) say(state, key, 'Return', effects);
      }
      state.lenders = [];
    },
  },
  onRequest() {},
  onKill(state, effects) {
    for (const [key, { peer, up }] of Object.entries(state.open)) {
      effects.send(peer, { type: 'Reset', stream: { key, up, reset: true } });
    }
  },
  streams: ({ open }) => Object.entries(open).map(([key, end]) => ({ key, ...end })),
  observe: ({ holds }) => ({
    role: holds ? 'holder' : 'idle',
    epoch: 0,
    leads: false,
    leader: null,
    decided: 0,
    applied: 0,
    log: null,
  }),
};

export const lockd = erase(protocol);

function lend(state: LockdState, to: string, key: string, effects: Actions): void {
  if (state.holder !== null) return;
  state.holder = to;
  state.loans++;
  effects.persist();
  say(state, key, 'Lend', effects);
}

function keyTo({ open }: LockdState, peer: string): string | undefined {
  return Object.keys(open).find((key) => open[key]?.peer === peer);
}

function say({ open }: LockdState, key: string, type: Word, effects: Actions): void {
  const end = open[key];
  if (end !== undefined) effects.send(end.peer, { type, stream: { key, up: end.up } });
}

function refuse(peer: string, key: string, effects: Actions): void {
  effects.send(peer, {
    type: 'Reset',
    stream: { key, up: false, reset: true },
  });
}

export const oneHolder: Invariant = {
  id: 'lockd/one-holder',
  title: 'at most one node holds the lock',
  source: 'this test',
  create: () => ({
    afterEvent({ nodes }) {
      const holders = nodes.filter(({ state }) => (state as LockdState | null)?.holds === true);
      if (holders.length < 2) return null;
      return {
        message: `${holders.map(({ id }) => id).join(' and ')} hold the lock`,
        facts: [],
      };
    },
    fork() {
      return this;
    },
  }),
};

export const invariants = [oneHolder];

export interface LockdSetup {
  readonly seed?: string;
  readonly nodes?: number;
  /** Default 1. */
  readonly servers?: number;
  /** No node requests the lock by itself. */
  readonly idle?: boolean;
  readonly network?: Partial<NetworkConfig>;
  readonly syncUs?: number;
  readonly timeline?: readonly TimelineEntry[];
  readonly strategy?: Strategy;
}

/** Latencies around 10 ms, three nodes. */
export function lockdWorld(setup: LockdSetup = {}): World {
  const config: WorldConfig = {
    seed: setup.seed ?? 'lockd',
    protocol: lockd,
    options: { idle: setup.idle ?? false, servers: setup.servers ?? 1 },
    nodes: setup.nodes ?? 3,
    clients: null,
    network: { ...defaultNetwork, ...setup.network },
    disk: { ...defaultDisk, syncUs: setup.syncUs ?? defaultDisk.syncUs },
    invariants: [oneHolder],
    performFault,
    director: new Timeline(setup.timeline ?? []),
    initialDurable: null,
    careful: true,
  };
  return new World(config, setup.strategy ?? timed);
}

export function lockdState(world: World, node: number): LockdState {
  const state = world.nodes[node]?.state ?? null;
  if (state === null) throw new Error(`n${node + 1} is down`);
  return state as LockdState;
}
