/** Runs the guide's test on copies of a class, each with one edit of its source. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type Guide, runTest } from './guide.ts';

export interface Edit {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

export function eachAlone(
  guide: Guide,
  edits: readonly (readonly [name: string, edit: Edit])[],
  print: boolean,
): { found: string[]; left: string[] } {
  const found: string[] = [];
  const left: string[] = [];
  for (const [name, edit] of edits) {
    const { failure, printed } = runTest(withEdit(guide, name, edit), []);
    if (print) console.error(printed);
    if (failure === undefined) left.push(name);
    else found.push(`${name}: ${failure.invariant} at value ${failure.value + 1}`);
  }
  return { found, left };
}

/** Returns the folder of the copy. */
export function editedCopy(source: string, name: string, edit: Edit): string {
  const folder = `./out/whole-class/${name}`;
  cpSync(source, folder, { recursive: true });
  applyEdit(folder, edit);
  return folder;
}

export function applyEdit(folder: string, { file, find, replace }: Edit): void {
  const parts = readFileSync(join(folder, file), 'utf8').split(find);
  if (parts.length !== 2) throw new Error(`an edit must match ${file} exactly once: ${find}`);
  writeFileSync(join(folder, file), parts.join(replace));
}

function withEdit(guide: Guide, name: string, edit: Edit): Guide {
  const folder = editedCopy(import.meta.dirname, name, edit);
  const scenarios = guide.scenarios.map((scenario) => ({
    ...scenario,
    protocol: `${folder}/glue/${basename(scenario.protocol)}`,
  }));
  return { ...guide, scenarios };
}
