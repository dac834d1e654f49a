/** A journal up to 0.14.0 holds its secrets. The files that are made from it do not. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { learnSecretsOf, withoutSecrets } from '../../load/registry/index.ts';
import { traceWithoutSecrets } from '../../pipeline/index.ts';
import { isFile } from '../../support/io/index.ts';
import { forReports } from './targets.ts';
import { engineCode } from './code.ts';
import { readJournal } from './journal.ts';
import type { Entry, Kept, Target } from './records.ts';
import { journalOf, type Campaign } from './store.ts';

/** Call it before a stored campaign is reported or merged. */
export async function learnOlderSecrets({ folder, manifest }: Campaign): Promise<void> {
  if (manifest.engine === engineCode()) return;
  for (const { file } of manifest.targets) {
    if (isFile(file)) await learnSecretsOf(readFileSync(file, 'utf8'), file);
  }
  for (const entry of readJournal(journalOf(folder))) {
    if (entry.type !== 'result' || entry.outcome.type !== 'shrunk') continue;
    await learnSecretsOf(entry.outcome.kept?.text ?? '', basename(entry.job.file));
  }
}

export function keptWithoutSecrets(kept: Kept): Kept {
  const trace = Buffer.from(traceWithoutSecrets(Buffer.from(kept.trace, 'base64')));
  return { ...kept, text: withoutSecrets(kept.text), trace: trace.toString('base64') };
}

export function entryWithoutSecrets(entry: Entry): Entry {
  if (entry.type !== 'result' || entry.outcome.type !== 'shrunk') return entry;
  const { kept } = entry.outcome;
  return { ...entry, outcome: { ...entry.outcome, kept: kept && keptWithoutSecrets(kept) } };
}

export function targetWithoutSecrets(target: Target): Target {
  const { scenario } = target;
  return scenario ? { ...target, scenario: forReports(scenario) } : target;
}
