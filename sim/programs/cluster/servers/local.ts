/**
 * A connection to a real server from its own machine, for readiness probes and for `finally`. It
 * does not use the network, so no fault hits it and no story shows it.
 */
import { ModuleError, type AnyMessage, type Effects } from '../../../engine/index.ts';
import { tcp, type Act, type Item, type Process, type Segment } from '../../machine/index.ts';
import type { Probe } from '../../stand-ins/index.ts';

/** Replaced, never changed. */
export interface Local {
  /** Counts the connections of this node. */
  readonly number: number;
  readonly status: 'connecting' | 'open' | 'closed';
  /** The segments that the next `probe` timer hands to the server. */
  readonly outbox: readonly Segment[];
  /** What has arrived since the last request, as latin1 text. */
  readonly reply: string;
  readonly received: number;
  readonly hasAsked: boolean;
  /** The server has accepted the connection, and closed it without a byte. */
  readonly isMute?: true;
  /** The polls since the last request or the last bytes of a reply. */
  readonly idle: number;
}

export interface LocalState {
  local?: Local;
  /** How many probes have passed. */
  probed?: number;
  hasBegunWarmUp?: true;
}

const POLL_MS = 25;
/** A probe starts over if its reply has stopped for 250 ms, or has not begun after 5 s. */
const [IDLE_POLLS, SILENT_POLLS] = [10, 200];
const [PREFIX, FIRST_PORT, PORTS] = ['local probe ', 20_000, 10_000];

const segmentOf = ({ number, received }: Pick<Local, 'number' | 'received'>, ...items: Item[]) => ({
  key: PREFIX + number,
  up: true,
  items,
  got: received,
});

function closed(local: Local): Local {
  if (local.status === 'closed') return local;
  const fin = segmentOf(local, null);
  const last = local.status === 'open' ? fin : { ...segmentOf(local), reset: true };
  return { ...local, status: 'closed', outbox: [...local.outbox, last] };
}

/** Closes the connection before it, if there is one. */
export function opened(before: Local | undefined, port: number): Local {
  const next = { number: (before?.number ?? 0) + 1, received: 0 };
  const syn = segmentOf(next, { port, from: FIRST_PORT + (next.number % PORTS), to: '127.0.0.1' });
  const outbox = [...(before === undefined ? [] : closed(before).outbox), syn];
  return { ...next, status: 'connecting', outbox, reply: '', hasAsked: false, idle: 0 };
}

/** Directs a new connection to the machine's own address, if the server listens only there. */
export function addressed(segment: Segment, life: Process): Segment {
  const [first] = segment.items;
  if (typeof first !== 'object' || first === null || !('port' in first)) return segment;
  const { to: _, ...toOwnAddress } = first;
  const accepted = [first, toOwnAddress].find(
    (syn) => tcp.findListener(life.servers(), syn) !== undefined,
  );
  return { ...segment, items: [accepted ?? first] };
}

export function asked(local: Local, request: string | Uint8Array): Local {
  const bytes = Buffer.from(request).toString('latin1');
  const outbox = [...local.outbox, ...(bytes === '' ? [] : [segmentOf(local, bytes)])];
  return { ...local, outbox, hasAsked: true, idle: 0 };
}

/** Takes what the server sends on such a connection. False for any other act. */
export function receiveLocal(state: LocalState, act: Act): boolean {
  const { local } = state;
  if (local === undefined || act.kind !== 'part') return false;
  const { stream, items } = act.message;
  if (stream.key !== PREFIX + local.number) return stream.key.startsWith(PREFIX);
  if (local.status === 'closed') return true;
  const bytes = items.filter((item) => typeof item === 'string').join('');
  const next: Local = {
    ...local,
    status: stream.reset === true ? 'closed' : 'open',
    reply: local.reply + bytes,
    received: local.received + bytes.length,
    idle: 0,
  };
  const isMute = items.includes(null) && next.received === 0 && !local.hasAsked;
  state.local = items.includes(null) ? closed({ ...next, ...(isMute && { isMute }) }) : next;
  return true;
}

/** The `probe` timer: polls a server that is starting, and returns the segments that are due. */
export function localSegments(
  state: LocalState & { phase?: string },
  { probes = [], warmUpMs = 0 }: { probes?: readonly Probe[]; warmUpMs?: number },
  effects: Pick<Effects<AnyMessage, 'probe'>, 'setTimer'>,
): readonly Segment[] {
  if (state.phase === 'starting') {
    if (!poll(state, probes)) effects.setTimer('probe', POLL_MS, POLL_MS);
    else if (warmUpMs === 0 || state.hasBegunWarmUp) state.phase = 'ready';
    else {
      state.hasBegunWarmUp = true;
      effects.setTimer('probe', warmUpMs, warmUpMs);
    }
  }
  const { local } = state;
  if (local !== undefined) state.local = { ...local, outbox: [] };
  return local?.outbox ?? [];
}

/** One round of the readiness probes. True if all have passed. */
function poll(state: LocalState, probes: readonly Probe[]): boolean {
  const { local, probed = 0 } = state;
  const probe = probes[probed];
  if (probe === undefined) return true;
  if (local?.hasAsked === true && passes(probe, local.reply)) {
    state.probed = probed + 1;
    const next = probes[probed + 1];
    state.local = next === undefined ? closed(local) : opened(local, next.port);
    return next === undefined;
  }
  const isOver = ({ idle, reply, status }: Local) =>
    idle >= (reply === '' && status !== 'closed' ? SILENT_POLLS : IDLE_POLLS);
  if (local === undefined || isOver(local)) state.local = opened(local, probe.port);
  else if (local.status === 'connecting' || local.hasAsked || isRefused(local))
    state.local = { ...local, idle: local.idle + 1 };
  else state.local = asked(local, local.status === 'open' ? (probe.send ?? '') : '');
  return false;
}

/** A server may also close at once, with or without a greeting. */
const isRefused = ({ status, reply, isMute }: Local) =>
  status === 'closed' && reply === '' && !isMute;

function passes({ expect, port }: Probe, reply: string): boolean {
  if (expect === undefined) return true;
  if (typeof expect !== 'function') return reply.search(expect) >= 0;
  try {
    return reply !== '' && expect(Buffer.from(reply, 'latin1'));
  } catch (error) {
    throw new ModuleError(`the probe on port ${port}`, 'expect', error);
  }
}

/** Why the current probe has not passed. */
export function probeText({ local, probed = 0 }: LocalState, probes: readonly Probe[]): string {
  const port = probes[probed]?.port;
  if (port === undefined) return 'its warm-up has not ended; shorten it';
  if (local?.isMute)
    return `it accepts connections on port ${port}, but closes them without a reply`;
  if (!local || local.status === 'connecting' || (!local.hasAsked && isRefused(local)))
    return `it does not accept connections on port ${port}`;
  return `the reply to its probe on port ${port} is ${JSON.stringify(local.reply.slice(-200))}`;
}
