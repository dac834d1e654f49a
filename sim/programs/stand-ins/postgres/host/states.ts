/**
 * A database is represented by the list of its steps, and a real server is only a cache. Known
 * steps are answered from memory. Before a new step, the earlier ones are replayed on the server,
 * after a reset if necessary. The server must give the same replies again.
 */
import { isDeepStrictEqual } from 'node:util';
import { during, expectBlocking } from '../../../../support/io/index.ts';
import type { Outcome, State, Step, TakeStep } from '../../../node/bridge.ts';
import { EndlessRequest } from './supervisor.ts';

/** A program that gives the same replies to the same list of steps. */
export interface Server {
  /** Returns to the state before the first step, which is also the state of a new server. */
  reset(): void;
  take(step: Step): Outcome;
  close(): void;
}

interface Known extends State {
  readonly id: number;
  readonly before: Known | null;
  readonly step: string;
}

interface Live {
  readonly server: Server;
  at: Known | null;
}

export const limits = { knownBytes: 64 << 20, servers: 8 };
/** The estimated memory of one state's objects. */
const STATE_BYTES = 400;

const starters = new Map<string, () => Server>();
/** One for each node, because two nodes would reset a shared one at every step. Newest last. */
const live = new Map<string, Live>();
const known = new Map<string, Known>();
let knownBytes = 0;
let lastId = 0;

/** Starts the first server of a setup at once, so that its errors come before any run. */
export function register(setup: string, host: string, start: () => Server): void {
  if (starters.has(setup)) return;
  expectBlocking();
  during(`starting Postgres for ${host}`, () => liveServer(`${setup} ${host}`, start));
  starters.set(setup, start);
}

/** Stops all servers and forgets all answers. */
export function closeServers(): void {
  for (const name of live.keys()) close(name);
  known.clear();
  knownBytes = 0;
}

export const takeStep: TakeStep = (setup, host, state, step) => {
  const before = state as Known | null;
  const key = `${before?.id ?? setup} ${step}`;
  const found = known.get(key);
  if (found !== undefined) return found;
  const failure = before?.outcome.outputs.find(({ kind }) => kind === 'failed');
  if (before !== null && failure !== undefined) return before;
  const name = `${setup} ${host}`;
  let next: Known;
  try {
    const one = liveServer(name, starters.get(setup));
    // If this call is interrupted, the server is not used again.
    live.delete(name);
    interrupted?.server.close();
    interrupted = one;
    bringTo(one, before);
    next = one.at = { id: ++lastId, before, step, outcome: play(one.server, step) };
    interrupted = null;
    live.set(name, one);
  } catch (error) {
    interrupted?.server.close();
    interrupted = null;
    next = { id: ++lastId, before, step, outcome: failed(error) };
  }
  remember(key, next);
  return next;
};

let interrupted: Live | null = null;

const play = (server: Server, step: string) => server.take(JSON.parse(step) as Step);

function liveServer(name: string, start: (() => Server) | undefined): Live {
  const found = live.get(name);
  if (found !== undefined) return found;
  if (start === undefined) throw new Error('no real server was prepared');
  const [oldest = ''] = live.keys();
  if (live.size >= limits.servers) close(oldest);
  const started = { server: start(), at: null };
  live.set(name, started);
  return started;
}

function close(name: string): void {
  live.get(name)?.server.close();
  live.delete(name);
}

function bringTo({ server, at }: Live, target: Known | null): void {
  const way: Known[] = [];
  let state = target;
  for (; state !== at && state !== null; state = state.before) way.push(state);
  if (state !== at) server.reset();
  for (const { step, outcome } of way.toReversed()) {
    if (isDeepStrictEqual(play(server, step), outcome)) continue;
    throw new Error(
      'the real server gave different replies to the same requests, so this run is not ' +
        'reproducible; look for an extension or a function that reads the real machine',
    );
  }
}

function failed(error: unknown): Outcome {
  const connection = error instanceof EndlessRequest ? error.connection : 0;
  const why = error instanceof Error ? error.message : String(error);
  return { outputs: [{ kind: 'failed', connection, why }], wakeAt: 0, hasSynced: false };
}

/** Beyond the limit, only the runs in progress keep their states. */
function remember(key: string, state: Known): void {
  const sizes = state.outcome.outputs.map((one) => (one.kind === 'data' ? one.bytes.length : 0));
  const bytes = sizes.reduce((sum, size) => sum + size, STATE_BYTES + 2 * key.length);
  knownBytes += bytes;
  if (knownBytes > limits.knownBytes) {
    known.clear();
    knownBytes = bytes;
  }
  known.set(key, state);
}
