/** Chooses the transactions that a long story must show, and shows them in full. */
import type { Line } from '../timeline.ts';

/** A statement outside a transaction block counts as its own transaction. */
export interface Transaction {
  readonly connection: object;
  readonly server: number;
  readonly lines: Line[];
  /** The orders of its first and last line; `to` is infinite while it is open. */
  readonly from: number;
  to: number;
  writes: boolean;
}

const MOST_COMPARED = 300;
/** In a longer transaction, the normal scores choose the lines. */
const MOST_LINES = 10;

/** Marks the last two transactions that overlap: two writers if there are any, else one. */
export function markRace(transactions: readonly Transaction[]): void {
  const latest = transactions.toSorted((a, b) => b.from - a.from).slice(0, MOST_COMPARED);
  const pairs = latest.flatMap((later, i) =>
    latest
      .slice(i + 1)
      .filter((one) => one.connection !== later.connection && one.server === later.server)
      .filter(({ to }) => to > later.from)
      .map((earlier) => [earlier, later]),
  );
  const writes = ({ writes: does }: Transaction) => does;
  const race = pairs.find((pair) => pair.every(writes)) ?? pairs.find((pair) => pair.some(writes));
  for (const one of race ?? []) {
    const lines = [...readBefore(one, latest), ...one.lines.slice(-MOST_LINES)];
    for (const line of lines) line.isRace = true;
  }
}

/** A transaction that reads nothing itself acts on what its connection has read just before it. */
function readBefore(racer: Transaction, latestFirst: readonly Transaction[]): Line[] {
  const reads = ({ lines }: Transaction) => lines.some(({ text }) => /\bselect\b/i.test(text));
  if (reads(racer)) return [];
  const previous = latestFirst.find(
    ({ connection, from }) => connection === racer.connection && from < racer.from,
  );
  return previous?.writes === false && reads(previous) ? previous.lines.slice(-1) : [];
}

/**
 * The statements and states before a race of two transaction blocks. They are dropped in favour of
 * the race.
 */
export function beforeRace(lines: readonly Line[]): Set<Line> {
  const race = lines.filter(({ isRace }) => isRace === true);
  const start = race[0]?.order ?? 0;
  if (race.some(({ transaction = [] }) => transaction.length < 3)) return new Set();
  const isEarlier = ({ kind, order, transaction }: Line) =>
    (transaction?.at(-1)?.order ?? (kind === 'state' ? order : Infinity)) < start;
  return new Set(lines.filter((line) => line.isTrouble !== true && isEarlier(line)));
}

/** Adds the other lines of each transaction that is shown, the latest first, up to `room` lines. */
export function completeTransactions(kept: Set<Line>, room: number): Set<Line> {
  for (const { transaction = [] } of [...kept].sort((a, b) => b.order - a.order)) {
    const missing = transaction.filter((line) => !kept.has(line));
    if (transaction.length > MOST_LINES || kept.size + missing.length > room) continue;
    for (const line of missing) kept.add(line);
  }
  return kept;
}
