/** Merges campaigns of the same code, usually shards, into a new campaign. */
import { isDeepStrictEqual } from 'node:util';
import { readJournal } from './journal.ts';
import { entryWithoutSecrets, targetWithoutSecrets } from './older-secrets.ts';
import { STORED_OPTIONS } from './options.ts';
import { CampaignError, idOf, type Entry, type Manifest } from './records.ts';
import { freshIdentity, journalOf, summaryOf, type Campaign } from './store.ts';

type Work = Extract<Entry, { type: 'result' | 'retired' | 'regressions' }>;

/** Throws if the campaigns were run with different code. */
export function mergedManifest(first: Campaign, others: readonly Campaign[]): Manifest {
  const all = [first, ...others];
  const problems = all.flatMap((one, index) => {
    const clashes = all.slice(0, index).flatMap((earlier) => clashesOf(earlier, one));
    return clashes.slice(0, 1);
  });
  if (problems.length > 0) {
    throw new CampaignError(`${problems.join('\n')}\nMerge only campaigns of the same code.`);
  }
  const manifests = all.map(({ manifest }) => manifest);
  const byFile = <One extends { file: string }>(list: readonly One[]) => [
    ...new Map(list.map((one) => [one.file, one])).values(),
  ];
  return {
    ...first.manifest,
    ...freshIdentity(),
    seed: [...new Set(manifests.map(({ seed }) => seed))].join(', '),
    shard: null,
    runs: null,
    timeMs: null,
    targets: byFile(manifests.flatMap(({ targets }) => targets)).map(targetWithoutSecrets),
    skipped: byFile(manifests.flatMap(({ skipped }) => skipped)),
    merged: { ids: manifests.map(({ id }) => id), missingShards: missingShards(manifests) },
  };
}

/**
 * Interleaves the journals by time, and drops duplicate jobs. The merged campaign is finished only
 * if every part is finished and undamaged.
 */
export function* mergedEntries(
  all: readonly Campaign[],
  onDamage: (what: string) => void,
): Generator<Entry> {
  const summaries = all.map(summaryOf);
  for (const { damage } of summaries) damage.forEach((what) => onDamage(what));
  const parts = all.map(({ folder }) => {
    const entries = workIn(folder);
    return { entries, next: entries.next().value };
  });
  const done = new Set<string>();
  const timeOf = ({ next }: (typeof parts)[number]) => next?.atMs ?? Infinity;
  let atMs = 0;
  for (;;) {
    const part = parts.reduce((best, one) => (timeOf(one) < timeOf(best) ? one : best));
    const entry = part.next;
    if (entry === undefined) break;
    part.next = part.entries.next().value;
    atMs = entry.atMs;
    const id = entry.type === 'result' ? idOf(entry.job) : JSON.stringify({ ...entry, atMs: 0 });
    if (!done.has(id)) yield entryWithoutSecrets(entry);
    done.add(id);
  }
  const isFinished = summaries.every((one) => !one.isCutShort && one.damage.length === 0);
  const why = summaries.some(({ lacksRuns }) => lacksRuns) ? 'time' : 'done';
  if (isFinished) yield { type: 'end', atMs, why };
}

function* workIn(folder: string): Generator<Work, undefined> {
  for (const entry of readJournal(journalOf(folder))) {
    if (entry.type === 'result' || entry.type === 'retired' || entry.type === 'regressions')
      yield entry;
  }
}

function clashesOf(one: Campaign, other: Campaign): string[] {
  const codes = new Map(one.manifest.targets.map(({ file, code }) => [file, code]));
  const changed = other.manifest.targets.filter(
    ({ file, code }) => (codes.get(file) ?? code) !== code,
  );
  const names = changed.map(({ file }) => file);
  if (one.manifest.engine !== other.manifest.engine) names.unshift('Schism');
  for (const name of STORED_OPTIONS) {
    if (isDeepStrictEqual(one.manifest[name], other.manifest[name])) continue;
    names.push(`--${name.replaceAll(/[A-Z]/g, '-$&').toLowerCase()}`);
  }
  if (names.length === 0) return [];
  return [`${one.folder} and ${other.folder} have different versions of ${names.join(', ')}`];
}

function missingShards(manifests: readonly Manifest[]): string[] {
  const shards = manifests.flatMap(({ shard }) => shard ?? []);
  const wanted = [...new Set(shards.map(({ count }) => count))].flatMap((count) =>
    Array.from({ length: count }, (_, index) => `${index + 1}/${count}`),
  );
  const earlier = manifests.flatMap(({ merged }) => merged?.missingShards ?? []);
  const there = new Set(shards.map(({ index, count }) => `${index}/${count}`));
  // An input that was itself merged contains every shard that it does not list as missing.
  return [...new Set(earlier.length > 0 ? earlier : wanted)].filter((name) => !there.has(name));
}
