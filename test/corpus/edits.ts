/** Makes a variant of a class by editing a copy of its source. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Replaces the only match of `find` in `file`. */
export interface Edit {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

export function applyEdit(folder: string, { file, find, replace }: Edit): void {
  const parts = readFileSync(join(folder, file), 'utf8').split(find);
  if (parts.length !== 2) throw new Error(`an edit must match ${file} exactly once: ${find}`);
  writeFileSync(join(folder, file), parts.join(replace));
}

/** The three kinds of edits of one file. `before` and `after` insert lines. */
export function editorOf(file: string) {
  const replace = (find: string, text: string): Edit => ({ file, find, replace: text });
  return {
    replace,
    before: (find: string, lines: string): Edit => replace(find, `${lines}\n${find}`),
    after: (find: string, lines: string): Edit => replace(find, `${find}\n${lines}`),
  };
}
