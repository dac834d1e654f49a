/** Keeps a copy of the checkout in which the sampled mutants can be switched on. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { withSwitches, type Mutant } from './mutants.ts';

export function checkoutFiles(): string[] {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  return execFileSync('git', args, { encoding: 'utf8' })
    .split('\0')
    .filter((path) => existsSync(path))
    .toSorted((a, b) => (a < b ? -1 : 1));
}

/** Copies only what has changed, so that the caches of compiled sources stay valid. */
export async function updateSandbox(sandbox: string, sample: readonly Mutant[]): Promise<void> {
  for (const file of checkoutFiles()) {
    const copy = join(sandbox, file);
    if (existsSync(copy) && statSync(copy).mtimeMs >= statSync(file).mtimeMs) continue;
    const isMutated = sample.some((mutant) => mutant.file === file);
    const switched = isMutated ? await withSwitches(file, sample) : null;
    cpSync(file, copy);
    if (switched !== null) writeFileSync(copy, switched);
  }
  for (const folder of ['node_modules', 'sim/report/viewer/bundle']) {
    const link = join(sandbox, folder);
    if (existsSync(folder) && !existsSync(link)) symlinkSync(resolve(folder), link);
  }
}

export function hasSwitch(sandbox: string, { file, id }: Mutant): boolean {
  return readFileSync(join(sandbox, file), 'utf8').includes(id);
}
