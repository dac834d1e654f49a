/**
 * Keeps disposable files out of Git. The `.gitignore` of their folder names each of them and
 * itself, so it hides no file of the user's. A `.gitignore` of the user's decides alone.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { withFolderLock } from './folder-lock.ts';
import { ownFormatOf, sealed, whyInTheWay } from './own-files.ts';
import { relativePath } from './paths.ts';

const LIST = '.gitignore';
/** The files that people edit. To look into the others would take too long. */
const EDITABLE = /\.(?:yaml|md|txt|csv|jsonl?|sarif|[cm]?[jt]s)$/;

const chosen = new Set<string>();
const pruned = new Set<string>();

/** Says that Schism chooses the names in this folder, as it does in `out`. */
export function markDisposable(folder: string): void {
  // A list beside the project's own files would be taken for the project's.
  const isOfProject = ['package.json', '.git'].some((name) => existsSync(join(folder, name)));
  if (!isOfProject && relativePath('.', folder) !== '') chosen.add(resolve(folder));
}

/** Does nothing unless the file is in `out`, or in a folder of `markDisposable`. */
export function ignoreInGit(path: string): void {
  const folder = resolve(dirname(path));
  if (!chosen.has(folder) && !relativePath('.', folder).split('/').includes('out')) return;
  const list = join(folder, LIST);
  try {
    withFolderLock(folder, () => {
      if (whyInTheWay(list, 'ignore list') !== null) return;
      const listed = existsSync(list) ? namesIn(readFileSync(list, 'utf8')) : [];
      const kept = pruned.has(folder) ? listed : listed.filter((name) => isOurs(folder, name));
      pruned.add(folder);
      const lines = [...new Set([LIST, ...kept, basename(path)])].map(lineOf);
      writeFileSync(list, sealed(Buffer.from(lines.join('')), 'ignore list'));
    });
  } catch {
    // The file itself has been written, and only shows in `git status`.
  }
}

const lineOf = (name: string): string => `/${name.replaceAll(/[\\*?[ ]/g, '\\$&')}\n`;

function namesIn(text: string): string[] {
  return (text.match(/(?<=^\/).+/gm) ?? []).map((line) => line.replaceAll(/\\(.)/g, '$1'));
}

function isOurs(folder: string, name: string): boolean {
  const path = join(folder, name);
  return EDITABLE.test(name) ? ownFormatOf(path) !== null : existsSync(path);
}
