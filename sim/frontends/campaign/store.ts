/** The store: a folder with one subfolder per campaign. */
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ignoreInGit } from '../../support/io/index.ts';
import { Journal, readJournal } from './journal.ts';
import type { Entry, Manifest } from './records.ts';
import { Summary } from './summary.ts';

export interface Campaign {
  readonly folder: string;
  readonly manifest: Manifest;
}

export const journalOf = (folder: string): string => join(folder, 'journal.jsonl');

/** The journal is useless without the manifest, so the manifest is written twice. */
const copiesIn = (folder: string) => [join(folder, 'manifest.json'), journalOf(folder)];

/** Ids such as `20260131-020000-9f3a` sort by time, and differ for shards that start together. */
export function freshIdentity(): Pick<Manifest, 'id' | 'started'> {
  const started = new Date().toISOString();
  const stamp = started.slice(0, 19).replaceAll(/[-:]/g, '').replace('T', '-');
  return { id: `${stamp}-${randomBytes(2).toString('hex')}`, started };
}

/** `store` must exist. `entries` are the initial journal entries. */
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
    ignoreInGit(path);
  }
  return { folder, manifest };
}

/** Returns a store's campaigns, oldest first. `store` may also be a single campaign's folder. */
export function campaignsIn(store: string, onDamage: (what: string) => void): Campaign[] {
  if (!existsSync(store) || !statSync(store).isDirectory()) return [];
  return [store, ...readdirSync(store).map((name) => join(store, name))]
    .filter((folder) => copiesIn(folder).some((path) => existsSync(path)))
    .flatMap((folder) => {
      for (const path of copiesIn(folder)) {
        const [first] = readJournal(path, onDamage);
        if (first?.type === 'campaign') return [{ folder, manifest: first }];
      }
      onDamage(`${folder} is skipped: it has no manifest that this version can read`);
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
