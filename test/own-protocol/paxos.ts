/** The Paxos of docs/own-protocol.md, as a user's project has it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { withSlashes } from '../helpers/paths.ts';

/** The code block whose first line names this file. */
export function quoted(file: string, page = 'docs/own-protocol.md'): string {
  const manual = readFileSync(page, 'utf8');
  const block = new RegExp(`^(?://|#) ${file}\n[^]*?(?=^\`\`\`)`, 'm').exec(manual)?.[0];
  if (block === undefined) throw new Error(`the manual has no ${file}`);
  return block;
}

/** Writes a module and its scenario, and returns the path of the scenario. */
export function writeProject(folder: string, name: string, code: string, more = ''): string {
  // The temporary folder has no installed package.
  const engine = withSlashes(resolve('sim/api/engine.ts'));
  writeFileSync(join(folder, `${name}.ts`), code.replaceAll('schism/engine', engine));
  const file = join(folder, `${name}.yaml`);
  writeFileSync(file, quoted('paxos.yaml').replace('./paxos', `./${name}`) + more);
  return file;
}
