/**
 * Checks that programs are deterministic. It replays the inputs of each incarnation, and describes
 * the first output that differs.
 */
import { isDeepStrictEqual } from 'node:util';
import type { NodeId } from '../../engine/index.ts';
import type { Act, Outputs, Input, Divergence } from '../machine/index.ts';
import type { ProgramState } from './protocol.ts';

interface ProgramNode {
  readonly id: NodeId;
  readonly state: unknown;
}

/**
 * Returns a text such as `worker-1, at 30 ms, when …`, or null if all programs are deterministic.
 */
export function differenceIn(nodes: readonly ProgramNode[]): string | null {
  for (const { id, state } of nodes) {
    const divergence = (state as ProgramState | null)?.life.findDivergence() ?? null;
    if (divergence !== null) return `${id}, ${describe(divergence)}`;
  }
  return null;
}

function describe({ entry, outputs }: Divergence): string {
  const [was, is] = firstDifference(entry.outputs, outputs);
  const when = `at ${Math.round(entry.moment.steady)} ms, ${describeInput(entry.input)}`;
  return `${when}: the first time it ${was}, the second time it ${is}`;
}

function describeInput(input: Input): string {
  switch (input.kind) {
    case 'start':
      return 'when it starts';
    case 'wake':
      return 'when a timer fires';
    case 'part':
    case 'datagram':
      return `when ${input.from} sends to it`;
    case 'stdin':
      return 'when it reads its input';
    case 'synced':
      return 'when a sync completes';
    case 'signal':
      return `when it gets ${input.name}`;
    case 'health':
    case 'ask':
      return 'when it is checked';
    case 'hang up':
      return 'when it is killed';
  }
}

/** The first difference, with one description for each of the two runs. */
function firstDifference(first: Outputs, second: Outputs): readonly [string, string] {
  const most = Math.max(first.said.length, second.said.length);
  for (let i = 0; i < most; i++) {
    const texts = [first.said[i], second.said[i]] as const;
    if (texts[0] !== texts[1]) return quoteBoth(texts, 'printed', 'printed nothing');
  }
  const acts = Math.max(first.acts.length, second.acts.length);
  for (let i = 0; i < acts; i++) {
    const pair = [first.acts[i], second.acts[i]] as const;
    if (!isDeepStrictEqual(pair[0], pair[1])) return differentActs(pair);
  }
  if (!isDeepStrictEqual(first.shown, second.shown)) {
    const shown = [first, second].map((one) => JSON.stringify(one.shown)) as [string, string];
    return quoteBoth(shown, 'observed', 'observed nothing');
  }
  if (!isDeepStrictEqual(first.notes, second.notes)) {
    const notes = [first, second].map((one) => JSON.stringify(one.notes)) as [string, string];
    return quoteBoth(notes, 'recorded the operations', 'recorded no operation');
  }
  if (!isDeepStrictEqual(first.end, second.end)) {
    const ends = [first, second].map(({ end }) => end?.error ?? end?.code.toString());
    return quoteBoth([ends[0], ends[1]], 'exited with', 'kept running');
  }
  if (first.diskDigest !== second.diskDigest) return ['wrote to its disk', 'wrote something else'];
  const waits = ({ wakeAt }: Outputs) =>
    wakeAt === null || wakeAt === Infinity ? 'set no timer' : `set a timer for ${wakeAt} ms`;
  return [waits(first), waits(second)];
}

function differentActs([first, second]: readonly [Act | undefined, Act | undefined]): readonly [
  string,
  string,
] {
  const sent = [textOf(first), textOf(second)] as const;
  const to = [first, second].find((act) => act !== undefined && act.kind !== 'disk');
  if (sent[0] !== sent[1] && to !== undefined && 'to' in to) {
    return quoteBoth(sent, `sent ${to.to}`, 'sent nothing');
  }
  return [actName(first), actName(second)];
}

/** The data of a chunk, datagram or write to stdout; undefined for other actions. */
function textOf(act: Act | undefined): string | undefined {
  if (act?.kind === 'datagram') return act.datagram.data;
  if (act?.kind === 'stdout') return act.text;
  if (act?.kind !== 'part') return undefined;
  return act.message.items.map((item) => (typeof item === 'string' ? item : '')).join('');
}

function actName(act: Act | undefined): string {
  if (act === undefined) return 'did nothing more';
  if (act.kind === 'stdout') return 'wrote to its standard output';
  if (act.kind === 'disk') return `synced a disk with the digest ${act.synced.version >>> 0}`;
  if (act.kind === 'datagram') return `sent ${act.to} a datagram to port ${act.datagram.port}`;
  return `sent ${act.to} ${act.message.type} on connection ${act.message.stream.key}`;
}

type Pair = readonly [string | undefined, string | undefined];

/** Quotes both texts, starting shortly before their first difference. */
function quoteBoth(texts: Pair, did: string, didNot: string): readonly [string, string] {
  const [first = '', second = ''] = texts;
  let place = 0;
  while (place < first.length && first[place] === second[place]) place++;
  const start = place > BEFORE ? place - BEFORE : 0;
  const words = (text: string | undefined) => {
    if (text === undefined) return didNot;
    const at = start === 0 ? '' : ` (from byte ${start})`;
    return `${did} ${quote(text.slice(start, start + SHOWN))}${at}`;
  };
  return [words(texts[0]), words(texts[1])];
}
const BEFORE = 12;
const SHOWN = 40;

/** Quotes text, and shows binary data in hexadecimal. */
function quote(text: string): string {
  if (/^[\s\u{20}-\u{7e}]*$/u.test(text)) return JSON.stringify(text);
  return `the bytes ${Buffer.from(text.slice(0, SHOWN / 2), 'latin1').toString('hex')}`;
}
