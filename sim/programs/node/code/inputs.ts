/** Everything on disk that decides how a program's files are resolved and compiled. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const CONFIGS = ['tsconfig.json', 'jsconfig.json'];
const LOOKED_UP = ['package.json', 'node_modules', 'node_modules/.package-lock.json'];

/** Another version of the code in this folder may compile differently. */
const compiler = dirname(fileURLToPath(import.meta.url));

/** Includes paths that do not exist, because creating one may change what an import means. */
export function listInputs(files: readonly string[], root: string): string[] {
  const inputs = new Set([...files, ...readdirSync(compiler).map((name) => join(compiler, name))]);
  const folders = new Set(files.map((file) => dirname(file)));
  for (const folder of folders) {
    // A new file hides a folder of the same name, or a file with another extension.
    if (`${folder}${sep}`.startsWith(`${root}${sep}`)) inputs.add(folder);
    for (const name of LOOKED_UP) inputs.add(join(folder, name));
    for (const name of CONFIGS) addConfig(join(folder, name), inputs);
    folders.add(dirname(folder));
  }
  for (const file of files) inputs.add(dirname(file));
  return [...inputs];
}

function addConfig(config: string, inputs: Set<string>): void {
  if (inputs.has(config)) return;
  inputs.add(config);
  if (!existsSync(config)) return;
  const settings = readFileSync(config, 'utf8').matchAll(/"extends"\s*:\s*("[^"]*"|\[[^\]]*\])/g);
  const names = [...settings].flatMap(([, value = '']) => [...value.matchAll(/"([^"]+)"/g)]);
  for (const [, name = ''] of names) {
    for (const candidate of [name, `${name}/tsconfig.json`]) {
      try {
        addConfig(createRequire(config).resolve(candidate), inputs);
      } catch {
        // At most one of the two exists, and the bundler reports it if neither does.
      }
    }
  }
}
