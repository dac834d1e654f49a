/** The Raft of `init --class`, with edits. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';

let copies = 0;

/** Writes a copy into `folder`, and returns a module that exports its `createNode`. */
export function exampleIn(folder: string, ...edits: (readonly [string, string])[]): string {
  const read = (name: string) => readFileSync(`test/examples/consensus/${name}.ts`, 'utf8');
  let raft = read('raft');
  for (const [find, replace] of edits) {
    expect(raft).toContain(find);
    raft = raft.replaceAll(find, replace);
  }
  writeFileSync(join(folder, `raft${++copies}.ts`), raft);
  const glue = read('node').replace('raft.ts', `raft${copies}.ts`);
  writeFileSync(join(folder, `glue${copies}.ts`), glue);
  return `export { default } from './glue${copies}.ts';`;
}
