/** Cases that are a single expression. An error is compared by its name, code and system call. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Cases } from './case.ts';

export type Rows = Readonly<Record<string, () => unknown>>;

/** An argument that the types forbid. */
export const wrong = (value: unknown): never => value as never;

async function outcome(row: () => unknown): Promise<unknown> {
  try {
    return await row();
  } catch (error) {
    const { name, code, syscall } = error as NodeJS.ErrnoException;
    return ['throws', name, code, syscall];
  }
}

/** Each row runs in a new directory with the files `f` and `d/a`. */
export function asCases(subject: string, rows: Rows): Cases {
  const cases = Object.entries(rows).map(([name, row]): [string, Cases[string]] => [
    `${subject}, ${name}`,
    async (say) => {
      const before = process.cwd();
      const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'row-'));
      process.chdir(folder);
      fs.mkdirSync('d');
      fs.writeFileSync('f', 'hello');
      fs.writeFileSync('d/a', 'a');
      say(await outcome(row));
      process.chdir(before);
      fs.rmSync(folder, { recursive: true });
    },
  ]);
  return Object.fromEntries(cases);
}
