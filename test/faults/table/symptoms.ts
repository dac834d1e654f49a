/** Reads what the witnesses have printed, and compares it with the true time. */
import { TICK_MS, WITNESSES } from './witnesses/witness.ts';

export type Symptom =
  /** A beat arrived never, late, after a later one, twice, or again after a later one. */
  | ('lost' | 'late' | 'overtaken' | 'twice' | 'old')
  /** A call on a connection failed, or a request got an error. */
  | ('broken' | 'error-status')
  /** A lookup failed, or gave another address than at first. */
  | ('no-address' | 'other-address')
  /** A tick is missing, or comes early. */
  | ('silent' | 'early-tick')
  | ('restart' | 'sigterm' | 'upgraded')
  /** A start found nothing, fewer records than were synced, a part of one, or wrong bytes. */
  | ('emptied' | 'forgot' | 'torn' | 'damaged')
  | ('slow-sync' | 'ENOSPC' | 'EIO')
  | ('wrong-time' | 'wrong-rate');

export interface Noticed {
  readonly symptom: Symptom;
  /** One node, or a sender and a receiver. */
  readonly nodes: readonly string[];
  /** When the beat was sent, the write began, or the node noticed it. */
  readonly atMs: number;
  /** When a late beat arrived, or a slow write ended. */
  readonly untilMs?: number;
  /** How wrong a clock is: in milliseconds, or as a share of its rate. */
  readonly size?: number;
}

export interface Line {
  readonly node: string;
  readonly atMs: number;
  readonly wallMs: number;
  readonly steadyMs: number;
  readonly what: string;
  readonly words: readonly string[];
}

/** What a run without faults keeps to. */
export interface Usual {
  readonly latestBeatMs: number;
  readonly latestSyncMs: number;
}

/** No fault ends this early. */
const FIRST_START_MS = 0.9;
/** `Date` counts whole milliseconds. */
const CLOCK_ERROR_MS = 1.5;
/** A clock that is 10 % slow misses no tick. */
const LATEST_TICK_MS = 1.2 * TICK_MS;

export function lineOf(node: string, atMs: number, text: string): Line | null {
  const [mark, wall, steady, what = '', ...words] = text.split(' ');
  if (mark !== 'W') return null;
  return { node, atMs, wallMs: Number(wall) / 1000, steadyMs: Number(steady) / 1000, what, words };
}

export function symptomsIn(lines: readonly Line[], endMs: number, usual: Usual): Noticed[] {
  // No test gives n1 a wrong clock.
  const reference = lines.find(({ node, what }) => node === 'n1' && what === 'tick') as Line;
  const epochMs = reference.wallMs - reference.atMs;
  const ofNodes = WITNESSES.flatMap((node) => {
    const own = lines.filter((line) => line.node === node);
    const found = [
      ...ofTicks(own, endMs),
      ...ofClocks(own, epochMs),
      ...ofStarts(own),
      ...ofRecords(own),
      ...ofWrites(own, usual),
    ];
    return found.map((one) => ({ ...one, nodes: [node] }));
  });
  const all = [...ofNodes, ...ofBeats(lines, endMs, usual), ...ofCalls(lines)];
  return all.toSorted((a, b) => a.atMs - b.atMs);
}

type Found = Omit<Noticed, 'nodes'>;

function* ofBeats(lines: readonly Line[], endMs: number, usual: Usual): Generator<Noticed> {
  const sent = new Map<string, Line>();
  const arrived = new Set<string>();
  const newestOnLink = new Map<string, number>();
  for (const line of lines) {
    const [beat, nodes] = [line.words.join(' '), line.words.slice(0, 2)];
    if (line.what === 'sent') sent.set(beat, line);
    if (line.what !== 'got' || line.node !== nodes[1]) continue;
    // A beat that no witness has sent is a lie, and the true one counts as lost.
    const atMs = sent.get(beat)?.atMs;
    if (atMs === undefined) continue;
    const newestMs = newestOnLink.get(nodes.join()) ?? 0;
    newestOnLink.set(nodes.join(), Math.max(newestMs, atMs));
    const place = { nodes, atMs, untilMs: line.atMs };
    if (arrived.has(beat)) {
      yield { symptom: atMs < newestMs ? 'old' : 'twice', ...place };
      continue;
    }
    arrived.add(beat);
    if (line.atMs - atMs > usual.latestBeatMs) yield { symptom: 'late', ...place };
    if (atMs < newestMs) yield { symptom: 'overtaken', ...place };
  }
  for (const [beat, { atMs, words }] of sent) {
    const isDue = endMs - atMs > usual.latestBeatMs;
    if (isDue && !arrived.has(beat)) yield { symptom: 'lost', nodes: words.slice(0, 2), atMs };
  }
}

function* ofCalls(lines: readonly Line[]): Generator<Noticed> {
  const firstAddress = new Map<string, string>();
  for (const { node, atMs, what, words } of lines) {
    const [peer = '', value = ''] = words;
    const place = { nodes: [node, peer], atMs };
    if (what === 'broken' || what === 'no-address') yield { symptom: what, ...place };
    if (what === 'status') yield { symptom: 'error-status', ...place };
    if (what === 'sigterm') yield { symptom: what, nodes: [node], atMs };
    if (what !== 'address') continue;
    if (!firstAddress.has(peer)) firstAddress.set(peer, value);
    if (firstAddress.get(peer) !== value) yield { symptom: 'other-address', ...place };
  }
}

/** A process ticks first a whole period after its start. */
function* ofTicks(own: readonly Line[], endMs: number): Generator<Found> {
  const times = own.filter(({ what }) => what === 'tick' || what === 'start');
  let lastMs = Math.min(0, times[0]?.atMs ?? 0);
  for (const { atMs, what } of [...times, { atMs: endMs, what: 'end' }]) {
    if (what === 'tick' && atMs - lastMs < TICK_MS / 2) yield { symptom: 'early-tick', atMs };
    for (let dueMs = lastMs + LATEST_TICK_MS; dueMs < atMs; dueMs += TICK_MS)
      yield { symptom: 'silent', atMs: dueMs };
    lastMs = atMs;
  }
}

function* ofClocks(own: readonly Line[], epochMs: number): Generator<Found> {
  let last: Line | null = null;
  for (const line of own) {
    const { atMs, wallMs, steadyMs, what } = line;
    const size = wallMs - epochMs - atMs;
    // The clock of a Maelstrom node begins a little early.
    if (atMs > FIRST_START_MS && Math.abs(size) > CLOCK_ERROR_MS)
      yield { symptom: 'wrong-time', atMs, size };
    if (what === 'start') last = null;
    if (what !== 'tick') continue;
    const gainMs = last === null ? 0 : steadyMs - last.steadyMs - (atMs - last.atMs);
    if (last !== null && Math.abs(gainMs) > 0.5)
      yield { symptom: 'wrong-rate', atMs: last.atMs, size: gainMs / (atMs - last.atMs) };
    last = line;
  }
}

function* ofStarts(own: readonly Line[]): Generator<Found> {
  let version = '0';
  for (const { atMs, words } of own.filter(({ what }) => what === 'start')) {
    if (atMs > FIRST_START_MS) yield { symptom: 'restart', atMs };
    if (words[0] !== version) yield { symptom: 'upgraded', atMs };
    version = words[0] as string;
  }
}

function* ofRecords(own: readonly Line[]): Generator<Found> {
  let synced = 0;
  for (const { atMs, what, words } of own) {
    if (what === 'synced') synced = Number(words[0]);
    if (what !== 'found') continue;
    const [records, rest] = [Number(words[0]), words[1]];
    if (rest === 'damaged' || (rest === 'torn' && records < synced))
      yield { symptom: 'damaged', atMs };
    else if (rest === 'torn') yield { symptom: 'torn', atMs };
    else if (records < synced) yield { symptom: records === 0 ? 'emptied' : 'forgot', atMs };
    synced = records;
  }
}

/** A write that its process did not live to see the end of is no slow one. */
function* ofWrites(own: readonly Line[], usual: Usual): Generator<Found> {
  const endMs = own.at(-1)?.atMs ?? 0;
  // A search hears nothing of a world's first instant, in which a witness begins to open its log.
  const isOpening = own.find(({ what }) => what.startsWith('open'))?.what === 'opened';
  let beganMs = isOpening ? 0 : null;
  for (const { atMs, what, words } of [...own, { atMs: endMs, what: 'synced', words: [] }]) {
    if (what === 'refused') yield { symptom: words[0] as Symptom, atMs };
    const isDone = what === 'synced' || what === 'opened';
    if (isDone && beganMs !== null && atMs - beganMs > usual.latestSyncMs)
      yield { symptom: 'slow-sync', atMs: beganMs, untilMs: atMs };
    if (what === 'write' || what === 'open') beganMs = atMs;
    if (isDone || what === 'refused' || what === 'start') beganMs = null;
  }
}
