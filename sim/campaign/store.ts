/** The store: a folder with a folder for each campaign. */
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Journal, readJournal } from './journal.ts';
import type { Entry, Manifest } from './records.ts';
import { Summary } from './summary.ts';

export interface Campaign {
  readonly folder: string;
  readonly manifest: Manifest;
}

export const journalOf = (folder: string): string => join(folder, 'journal.jsonl');

/** Without the manifest no other entry means anything, so it is written twice. */
const copiesIn = (folder: string) => [join(folder, 'manifest.json'), journalOf(folder)];

/** `20260131-020000-9f3a`: ids sort by time, and shards that start together differ. */
export function freshIdentity(): Pick<Manifest, 'id' | 'started'> {
  const started = new Date().toISOString();
  const stamp = started.slice(0, 19).replaceAll(/[-:]/g, '').replace('T', '-');
  return { id: `${stamp}-${randomBytes(2).toString('hex')}`, started };
}

/** In a store that exists. `entries`: what its journal has from the beginning. */
export function createCampaign(
  store: string,
  manifest: Manifest,
  entries: Iterable<Entry> = [],
): Campaign {
  const folder = join(store, manifest.id);
  mkdirSync(folder);
  for (const path of copiesIn(folder)) {
    const journal = new Journal(path);
    journal.append(manifest);
    if (path === journalOf(folder)) for (const entry of entries) journal.append(entry);
    journal.sync();
    journal.close();
  }
  return { folder, manifest };
}

/** The campaigns of a store, the oldest first; or the one whose own folder it is. */
export function campaignsIn(store: string, onDamage: (what: string) => void): Campaign[] {
  if (!existsSync(store) || !statSync(store).isDirectory()) return [];
  return [store, ...readdirSync(store).map((name) => join(store, name))]
    .filter((folder) => copiesIn(folder).some((path) => existsSync(path)))
    .flatMap((folder) => {
      for (const path of copiesIn(folder)) {
        const [first] = readJournal(path, onDamage);
        if (first?.type === 'campaign') return [{ folder, manifest: first }];
      }
      onDamage(`${folder} is left out: it has no manifest that this version can read`);
      return [];
    })
    .toSorted((a, b) => (a.manifest.started < b.manifest.started ? -1 : 1));
}

export function summaryOf({ folder, manifest }: Campaign): Summary {
  const summary = new Summary(manifest);
  for (const entry of readJournal(journalOf(folder), (what) => summary.damage.push(what))) {
    summary.take(entry);
  }
  return summary;
}
