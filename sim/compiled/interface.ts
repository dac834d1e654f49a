/** The module interface: the exports that Schism calls, and the imports of `schism`. */
import { clientName, deepFreeze, type NodeId, type Plain } from '../engine/index.ts';
import { showBytes, toLine, toText, type Bytes } from './bytes.ts';
import { deepError, type Host, type Imports } from './host.ts';
import { observeEntry, observeLog } from './raft-log.ts';

/** Functions may be added within a version; none is changed or removed. */
export const VERSION = 1;

export const exportSignatures = {
  _initialize: '->',
  schism_version: '-> i32',
  schism_declare: '->',
  schism_start: 'i32 i32 ->',
  schism_receive: 'i32 i32 i32 ->',
  schism_timeout: 'i32 ->',
  schism_persisted: 'i32 ->',
  schism_request: 'i32 i32 i32 ->',
  schism_describe: 'i32 i32 ->',
  schism_digest: '->',
} as const;

export type Export = keyof typeof exportSignatures;

export const requiredExports: readonly string[] = ['version', 'declare', 'start', 'receive'].map(
  (name) => `schism_${name}`,
);

const REPLACE = 1;
const BACKGROUND = 2;
const WITHOUT_BARRIER = { barrier: false };

/** The names differ from libc's functions, because a linker might confuse them. */
export function schismImports(host: Host): Imports {
  return {
    input: ['i32 i32 -> i32', (at, room) => host.give(host.input, at, room)],
    output: ['i32 i32 ->', (at, size) => void (host.output += host.read(at, size))],
    option: ['i32 i32 -> f64', (at, size) => option(host, host.read(at, size))],
    now: ['-> f64', () => host.monotonicMs()],
    draw: ['-> i32', () => host.random()],
    slept: ['-> f64', () => host.sleptMs],
    send_message: [
      'i32 i32 i32 i32 ->',
      (to, kind, at, size) => send(host, to, kind, host.read(at, size)),
    ],
    set_timer: ['i32 f64 f64 ->', (timer, least, most) => setTimer(host, timer, least, most)],
    cancel_timer: ['i32 ->', (timer) => host.effects.cancelTimer(nameOf(host, 'timers', timer))],
    write_record: [
      'i32 i32 i32 -> i32',
      (at, size, flags) => write(host, host.read(at, size), flags),
    ],
    read_record: [
      'i32 i32 i32 -> i32',
      (index, at, room) => {
        const record = host.context.records[index];
        return record === undefined ? -1 : host.give(record, at, room);
      },
    ],
    answer: [
      'i32 i32 i32 i32 ->',
      (client, sequence, at, size) => {
        const value = valueOf(host.read(at, size));
        host.effects.respond({ client: clientOf(client), sequence }, { type: 'ok', value });
      },
    ],
    redirect: ['i32 i32 i32 ->', (client, sequence, to) => redirect(host, client, sequence, to)],
    observe: ['i32 i32 i32 ->', (role, epoch, leader) => observe(host, role, epoch, leader)],
    observe_log: [
      'i32 i32 i32 i32 ->',
      (index, term, last, commit) =>
        observeLog(host.state, [index >>> 0, term >>> 0], last >>> 0, commit >>> 0),
    ],
    observe_entry: [
      'i32 i32 i32 i32 ->',
      (index, term, at, size) =>
        observeEntry(host.state, index >>> 0, term >>> 0, host.read(at, size)),
    ],
    decide: ['i32 i32 i32 ->', (index, at, size) => decide(host, index >>> 0, host.read(at, size))],
    fail: [
      'i32 i32 ->',
      (at, size) => {
        throw deepError(toLine(host.read(at, size)));
      },
    ],
  };
}

function option({ context: { options } }: Host, name: Bytes): number {
  if (Object.hasOwn(options, name)) return Number(options[name]);
  throw new Error(`it declares no option "${toLine(name)}"`);
}

function send(host: Host, to: number, kind: number, bytes: Bytes): void {
  host.effects.send(nodeOf(host, to), { type: nameOf(host, 'messages', kind), bytes });
}

function setTimer(host: Host, timer: number, leastMs: number, mostMs: number): void {
  const { context } = host;
  // A deadline that has passed is due now.
  host.effects.setTimer(nameOf(host, 'timers', timer), Math.max(0, leastMs), Math.max(0, mostMs));
  context.dueMs[timer] = host.monotonicMs() + leastMs;
}

function write(host: Host, record: Bytes, flags: number): number {
  host.state.disk.write(record, (flags & REPLACE) !== 0);
  host.effects.persist((flags & BACKGROUND) === 0 ? undefined : WITHOUT_BARRIER);
  return ++host.context.writes;
}

function redirect(host: Host, client: number, sequence: number, to: number): void {
  host.effects.respond(
    { client: clientOf(client), sequence },
    { type: 'error', code: 'LEADER_NOT_FOUND', ...(to === 0 ? {} : { hint: nodeOf(host, to) }) },
  );
}

function observe(host: Host, role: number, epoch: number, leader: number): void {
  const { state, context } = host;
  state.role = nameOf(host, 'roles', role);
  state.epoch = epoch >>> 0;
  state.leader = leader === 0 ? null : nodeOf(host, leader);
  state.leads = leader === context.index + 1;
}

function decide({ state, context }: Host, position: number, value: Bytes): void {
  if (position === 0) throw new Error('positions are counted from 1');
  state.decided = Math.max(state.decided, position);
  context.decisions = { position, value, before: context.decisions };
}

function valueOf(json: Bytes): Plain {
  if (json === 'null') return null;
  try {
    return deepFreeze(JSON.parse(toText(json)) as Plain);
  } catch {
    throw new Error(`its answer is not JSON: ${showBytes(json)}`);
  }
}

const clients: string[] = [];

function clientOf(number: number): string {
  return (clients[number] ??= clientName(number - 1));
}

function nodeOf({ effects: { nodes } }: Host, number: number): NodeId {
  const node = nodes[number - 1];
  if (node !== undefined) return node;
  throw new Error(`there is no node ${number}: they are 1 to ${nodes.length}`);
}

function nameOf({ context }: Host, list: 'messages' | 'timers' | 'roles', index: number): string {
  const name = context.declaration[list][index];
  if (name !== undefined) return name;
  throw new Error(`its declaration of "${list}" has no number ${index}; they count from 0`);
}
