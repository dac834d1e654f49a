/** Our own modules are compiled and compared. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { buildOwn, missingFor, ownCores } from '../../../scripts/wasm/toolchains.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { checkout } from '../install/project.ts';

const folder = temporaryFolder();

function isSkipped(reasons: readonly string[]): boolean {
  for (const reason of reasons) console.log(`NOTICE: tests are skipped: ${reason}`);
  return reasons.length > 0;
}

/** Another compiler makes other bytes. */
function otherCompiler(): string[] {
  const install = missingFor('c');
  if (install !== null) return [install];
  const isSame = execFileSync('clang', ['--version']).includes('Debian clang version 14.0.6');
  return isSame ? [] : ["our own modules are built with Debian's clang 14.0.6"];
}

test.skipIf(isSkipped(otherCompiler())).each(ownCores)(
  '%s.wasm is what its source says',
  (core) => {
    const built = join(folder, 'own.wasm');
    buildOwn(core, built);
    const isSame = readFileSync(built).equals(readFileSync(`${core}.wasm`));
    expect(isSame, 'npm run build:wasm -- own').toBe(true);
  },
);

test('npm run build:wasm tells all that is wrong with its arguments', async () => {
  const said = await checkout.run('npm run build:wasm -- paxos zab', 2);
  expect(said).toMatch(/there is no module "paxos".*\nthere is no module "zab"/);
});
