/** Other projects' test data, which is not part of this repository. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** The folder of a corpus; null, after a notice, if it is not installed. */
export function findCorpus(name: string): string | null {
  const folder = join(process.env['SCHISM_CORPORA'] || '../shared/corpora', name);
  if (existsSync(folder)) return folder;
  console.warn(
    `NOTICE: ${folder} is missing, so it is skipped; SCHISM_CORPORA names the folder with ${name}/`,
  );
  return null;
}
