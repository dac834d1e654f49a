/** A result is stored by the hash of its build, so a release is measured only once. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export async function stored<Result>(
  store: string,
  checkout: string,
  name: string,
  measure: () => Promise<Result>,
): Promise<Result> {
  const bundle = readFileSync(join(checkout, 'dist/bundle.cjs'));
  const build = createHash('sha256').update(bundle).digest('hex').slice(0, 12);
  const file = join(store, `${build}-${name}.json`);
  if (!existsSync(file)) writeFileSync(file, JSON.stringify(await measure()));
  return JSON.parse(readFileSync(file, 'utf8')) as Result;
}
