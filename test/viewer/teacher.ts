/** A teacher's files for the tests. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const guide = readFileSync(join(import.meta.dirname, '../../docs/classroom.md'), 'utf8');

/** The example of the guide. */
export const election = /```yaml\n(.*?)```/s.exec(guide)?.[1] ?? '';

export function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}
