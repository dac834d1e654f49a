/**
 * A database is represented by the list of its steps, and a real server is only a cache. Known
 * steps are answered from memory. Before a new step, the earlier ones are replayed on the server,
 * after a reset if necessary. The server must give the same replies again.
 */
import { isDeepStrictEqual } from 'node:util';
import { Step as KnownStep, wayTo } from '../../../machine/index.ts';
import { during, expectBlocking } from '../../../../support/io/index.ts';
import type { Outcome, Step, TakeStep } from '../../../node/bridge.ts';
import { EndlessRequest } from './supervisor.ts';

/** A program that gives the same replies to the same list of steps. */
export interface Server {
  /** Returns to the state before the first step, which is also the state of a new server. */
  reset(): void;
  take(step: Step): Outcome;
  close(): void;
}

/** `step` is JSON. */
type Known = KnownStep<{ readonly step: string; readonly outcome: Outcome }>;

interface Live {
  readonly server: Server;
  /** Null before the first step. */
  at: Known | null;
}

export const limits = { knownBytes: 64 << 20, servers: 8 };
/** The estimated memory of one state's objects. */
const STATE_BYTES = 400;
const NOTHING: Outcome = { outputs: [], wakeAt: 0, hasSynced: false };

const starters = new Map<string, () => Server>();
/** One for each node, because two nodes would reset a shared one at every step. Newest last. */
const live = new Map<string, Live>();
const roots = new Map<string, Known>();
const continued: Known[] = [];
let knownBytes = 0;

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
  forget();
}

export const takeStep: TakeStep = (setup, host, state, step) => {
  if (!roots.has(setup)) roots.set(setup, new KnownStep({ step: '', outcome: NOTHING }));
  const before = (state ?? roots.get(setup)) as Known;
  const found = before.next.find(({ data }) => data.step === step);
  if (found !== undefined) return found;
  if (before.data.outcome.outputs.some(({ kind }) => kind === 'failed')) return before;
  const name = `${setup} ${host}`;
  try {
    const one = liveServer(name, starters.get(setup));
    // If this call is interrupted, the server is not used again.
    live.delete(name);
    interrupted?.server.close();
    interrupted = one;
    bringTo(one, before);
    one.at = remember(before, step, play(one.server, step));
    interrupted = null;
    live.set(name, one);
    return one.at;
  } catch (error) {
    interrupted?.server.close();
    interrupted = null;
    return remember(before, step, failed(error));
  }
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

function bringTo({ server, at }: Live, target: Known): void {
  const { from, missed } = wayTo(target, (step) => step === at);
  if (at !== null && from !== at) server.reset();
  for (const { data } of missed) {
    if (isDeepStrictEqual(play(server, data.step), data.outcome)) continue;
    throw new Error(
      'the real server gave different replies to the same requests, so this run is not ' +
        'reproducible; look for an extension or a function that reads the real machine',
    );
  }
}

function failed(error: unknown): Outcome {
  const connection = error instanceof EndlessRequest ? error.connection : 0;
  const why = error instanceof Error ? error.message : String(error);
  return { ...NOTHING, outputs: [{ kind: 'failed', connection, why }] };
}

/** Beyond the limit, only the runs in progress keep their states. */
function remember(before: Known, step: string, outcome: Outcome): Known {
  const sizes = outcome.outputs.map((one) => (one.kind === 'data' ? one.bytes.length : 0));
  const bytes = sizes.reduce((sum, size) => sum + size, STATE_BYTES + 2 * step.length);
  if (knownBytes + bytes > limits.knownBytes) forget();
  knownBytes += bytes;
  continued.push(before);
  return before.add({ step, outcome });
}

function forget(): void {
  for (const step of continued.splice(0)) step.next = [];
  knownBytes = 0;
}
