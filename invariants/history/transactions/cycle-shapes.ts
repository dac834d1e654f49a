/** For each level above read committed, the cycles of list-append transactions that it forbids. */
import type { History, TransactionInput } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { showKey } from '../model.ts';
import { type Finding, type Versions, nextWriters } from './versions.ts';

/** A dependency between two nodes, each of which is a transaction or a part of one. */
export interface Step {
  readonly from: string;
  readonly to: string;
  readonly why: string;
  /** A forbidden cycle contains at most one such step. */
  readonly isSingle?: boolean;
}

export type Shape = (history: History, versions: Versions) => Step[];

/** By level: the steps whose cycles it forbids. */
export const shapes: Readonly<Record<string, Shape>> = {
  /** G-cursor: all steps concern one list, so each transaction has one node per list. */
  'cursor-stability': (history, versions) => [
    ...writeOrder(versions, (writer, key) => `${writer} ${key}`),
    ...cursorReads(history, versions).flatMap((read) =>
      misses(versions, read, `${read.finder} ${read.key}`, (writer) => `${writer} ${read.key}`),
    ),
  ],
  'monotonic-atomic-view': (_history, versions) => fractures(versions, true),
  'read-atomic': (_history, versions) => [...fractures(versions, false), ...ownMisses(versions)],
  /** G-single: a transaction saw only part of another's effects, or of what depends on them. */
  'consistent-view': (_history, versions) => {
    const missed = singleMisses(versions, ({ finder }) => `${finder}`);
    return [...dependencies(versions), ...rivals(versions), ...missed];
  },
  /** G-monotonic: once a transaction has seen another, its later reads see all of it. */
  'monotonic-view': (history, versions) => {
    const isSeen = [...dependencies(versions), ...stepsOf(history, versions)];
    return [...isSeen, ...singleMisses(versions, stepName)];
  },
  /** G-MSR: each read sees a snapshot, none older than the one before. */
  'monotonic-snapshot-read': (history, versions) => [
    ...writeOrder(versions, String),
    ...stepsOf(history, versions),
    ...versions.reads.flatMap((read) => misses(versions, read, stepName(read), String)),
  ],
  /** G-update: the updating transactions are serializable with any single read-only one. */
  'update-serializable': (history, versions) => {
    const isReader = (index: number): boolean =>
      (item(history, index).input as TransactionInput).ops.every(([f]) => f === 'r');
    const began = ({ finder }: Finding): string =>
      isReader(finder) ? `${finder} began` : `${finder}`;
    const readers = new Set(versions.reads.map(({ finder }) => finder).filter(isReader));
    const lasted = [...readers].map((reader): Step => {
      return { from: `${reader}`, to: `${reader} began`, why: '', isSingle: true };
    });
    const missed = versions.reads.flatMap((read) => misses(versions, read, began(read), String));
    return [...dependencies(versions), ...lasted, ...missed];
  },
};

/** What the cycle of each level is called. */
export const anomalies: Readonly<Record<string, string>> = {
  'cursor-stability': 'G-cursor',
  'monotonic-atomic-view': 'OTV',
  'read-atomic': 'fractured-read',
  'consistent-view': 'G-single',
  'monotonic-view': 'G-monotonic',
  'monotonic-snapshot-read': 'G-MSR',
  'update-serializable': 'G-update',
};

const stepName = ({ finder, step }: Finding): string => `${finder} step ${step}`;

/** Write-write dependencies. */
function writeOrder(
  { lists }: Versions,
  name: (writer: number, key: string) => string,
): readonly Step[] {
  const steps: Step[] = [];
  for (const [key, { writers, unread }] of lists) {
    const link = (before: number, after: number): void => {
      const [from, to] = [name(before, key), name(after, key)];
      steps.push({ from, to, why: `it appended to ${showKey(key)} first` });
    };
    for (let place = 1; place < writers.length; place += 1) {
      link(item(writers, place - 1), item(writers, place));
    }
    const newest = writers.at(-1);
    if (newest !== undefined) for (const writer of unread) link(newest, writer);
  }
  return steps;
}

/** Write-write and write-read dependencies. */
function dependencies(versions: Versions): readonly Step[] {
  const reads = versions.reads.flatMap((read) => found(versions, read, `${read.finder}`));
  return [...writeOrder(versions, String), ...reads];
}

function found({ lists }: Versions, { finder, key, length }: Finding, to: string): Step[] {
  const writer = lists.get(key)?.writers[length - 1];
  if (writer === undefined || writer < 0 || writer === finder) return [];
  const why = `the second found in ${showKey(key)} what the first had appended`;
  return [{ from: `${writer}`, to, why }];
}

function misses(
  versions: Versions,
  read: Finding,
  from: string,
  name: (writer: number) => string,
): Step[] {
  const why = `the first did not see what the second appended to ${showKey(read.key)}`;
  return nextWriters(versions, read)
    .filter((writer) => writer !== read.finder)
    .map((writer) => ({ from, to: name(writer), why }));
}

function singleMisses(versions: Versions, name: (read: Finding) => string): Step[] {
  return versions.reads.flatMap((read) =>
    misses(versions, read, name(read), String).map((step) => ({ ...step, isSingle: true })),
  );
}

/** A transaction that appends without having seen another's unread append precedes it. */
function rivals(versions: Versions): Step[] {
  return versions.reads
    .filter((read) => nextWriters(versions, read).includes(read.finder))
    .flatMap((read) => misses(versions, read, `${read.finder}`, String));
}

/** Links the steps of each transaction in order, each with the append that it saw. */
function stepsOf(history: History, versions: Versions): Step[] {
  const steps: Step[] = [];
  const last = new Map<number, string>();
  const findings = [...versions.reads, ...versions.appends];
  for (const finding of findings.sort((a, b) => a.finder - b.finder || a.step - b.step)) {
    const here = stepName(finding);
    const before = last.get(finding.finder);
    if (before !== undefined) steps.push({ from: before, to: here, why: '' });
    steps.push(...found(versions, finding, here));
    last.set(finding.finder, here);
  }
  for (const [finder, from] of last) {
    if (item(history, finder).outcome === 'ok') steps.push({ from, to: `${finder}`, why: '' });
  }
  return steps;
}

/** What a transaction had read of a list when it first appended to it. */
function cursorReads(history: History, { reads }: Versions): Finding[] {
  const last = new Map<string, Finding>();
  for (const read of reads) {
    const { ops } = item(history, read.finder).input as TransactionInput;
    const appended = ops.findIndex(([f, key]) => f === 'append' && key === read.key);
    if (read.step < appended) last.set(`${read.finder} ${read.key}`, read);
  }
  return [...last.values()];
}

/**
 * Fractured reads: a transaction sees only some appends of another. `isFromThenOn`: only later
 * reads count.
 */
function fractures(versions: Versions, isFromThenOn: boolean): Step[] {
  const { lists, reads } = versions;
  const byFinder = new Map<number, Finding[]>();
  for (const read of reads) byFinder.set(read.finder, [...(byFinder.get(read.finder) ?? []), read]);
  return reads.flatMap((read) => {
    const { writers = [], unread = [] } = lists.get(read.key) ?? {};
    return (byFinder.get(read.finder) ?? []).flatMap((other) => {
      const [seen] =
        isFromThenOn && other.step > read.step ? [] : found(versions, other, stepName(read));
      const writer = Number(seen?.from);
      const isMissed = writers.includes(writer, read.length) || unread.includes(writer);
      if (seen === undefined || !isMissed) return [];
      const why = `the first did not see what the second appended to ${showKey(read.key)}`;
      return [seen, { from: seen.to, to: seen.from, why }];
    });
  });
}

/** A read that lacks an earlier append of its own transaction forms a cycle with it. */
function ownMisses({ reads }: Versions): Step[] {
  return reads.flatMap((read) => {
    const [from, to] = [stepName(read), `${read.finder} own`];
    const why = `does not find in ${showKey(read.key)} what it had appended`;
    return read.lacksOwn === true
      ? [
          { from, to, why },
          { from: to, to: from, why: '' },
        ]
      : [];
  });
}
