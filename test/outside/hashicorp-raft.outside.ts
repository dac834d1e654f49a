/** The five invariants on HashiCorp's Raft, which runs with its own TCP transport. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { missingGo } from '../../scripts/wasm/toolchains.ts';
import { search } from '../../sim/pipeline/search.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { amount } from '../helpers/amount.ts';
import { isSkipped, missingC } from './languages/nodes.ts';

const GOPATH = '/usr/share/gocode';
const folder = temporaryFolder();
const missingRaft = existsSync(join(GOPATH, 'src/github.com/hashicorp/raft'))
  ? null
  : 'apt-get install golang-github-hashicorp-raft-dev';

async function searched(flags: string[], runs: number) {
  const raft = { run: './raft', count: 3, args: [...flags, 'raft-1', 'raft-2', 'raft-3'] };
  const scenario = { programs: { raft }, faults: ['partition', 'pause', 'crash'], duration: '4s' };
  const file = join(folder, 'raft.yaml');
  const opened = await openScenario(JSON.stringify(scenario), file, catalogue);
  if (!opened.ok) throw new Error(opened.problems.map(({ message }) => message).join('\n'));
  return search({ subject: opened.open, seed: '1' }, { runs });
}

const skips = isSkipped("HashiCorp's Raft", missingC ?? missingGo() ?? missingRaft);
describe.skipIf(skips)("HashiCorp's Raft", { timeout: 900_000 }, () => {
  beforeAll(() => {
    const env = { ...process.env, CGO_ENABLED: '0', GO111MODULE: 'off', GOPATH };
    const cwd = join(import.meta.dirname, 'hashicorp-raft');
    execFileSync('go', ['build', '-o', join(folder, 'raft'), '.'], { cwd, env });
  }, 300_000);

  test('passes, and all five invariants are tested', async () => {
    const { found, tally } = await searched([], amount(8, 300));
    expect(found).toBe(null);
    expect(tally).toHaveProperty('fault crash');
    expect(Object.keys(tally).filter((key) => /^(?:open|lacks) raft/.test(key))).toEqual([]);
  });

  test('with a store that does not sync, violates one of them', async () => {
    const { found } = await searched(['-no-sync'], 200);
    expect(found?.violation.invariant).toMatch(/^raft\//);
  });
});
