/** The Raft in go-raft/ passes, and each of its mistakes breaks the invariant that it should. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { missingGo } from '../../scripts/wasm/toolchains.ts';
import { search } from '../../sim/pipeline/find/search.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { amount } from '../helpers/amount.ts';
import { buildGoRaft } from '../helpers/go-raft.ts';

const folder = temporaryFolder();
const isLinux = process.platform === 'linux' && process.arch === 'x64';
const missing = isLinux ? missingGo() : 'use Linux on x64';
if (missing !== null) console.log(`NOTICE: the Raft in Go is not tested: ${missing}`);

/** The search of `maelstrom test`, without the shrinking. */
async function searched(args: string[], seed: number, runs: number, bin = './raft') {
  const maelstrom = { bin, args, node_count: 3, time_limit: '6s', rate: 20 };
  const file = join(folder, 'raft.yaml');
  const text = JSON.stringify({ maelstrom, faults: ['partition'] });
  const opened = await openScenario(text, file, catalogue);
  if (!opened.ok) throw new Error(opened.problems.map(({ message }) => message).join('\n'));
  const target = { file, subject: opened.open, seed: String(seed), hasConsecutiveSeeds: true };
  return search(target, { runs });
}

describe.skipIf(missing !== null)('the Raft in Go', { timeout: 600_000 }, () => {
  beforeAll(() => {
    const env = { ...process.env, CGO_ENABLED: '0', GOTOOLCHAIN: 'local' };
    const flags = ['-trimpath', '-buildvcs=false', '-o', join(folder, 'raft')];
    execFileSync('go', ['build', ...flags], { cwd: join(import.meta.dirname, 'go-raft'), env });
  });

  // A search from the stated seed fails at once. Other draws or versions of Go need more runs.
  test.each([
    ['drops-timed-out-entry', 'raft/leader-append-only', 1],
    ['ignores-previous-term', 'raft/log-matching', 1],
    ['commits-unchecked', 'raft/state-machine-safety', 1],
    ['votes-for-stale-log', 'raft/leader-completeness', 1],
    ['commits-on-minority', 'raft/leader-completeness', 1],
    ['votes-twice', 'raft/election-safety', 60],
  ])('%s violates %s', async (mistake, invariant, seed) => {
    for (const first of amount([seed], [1, 101, 201])) {
      expect((await searched([mistake], first, 300)).found?.violation.invariant).toBe(invariant);
    }
  });

  test('with votedFor and electorates, it stops at the first wrong step', async () => {
    const more =
      '"votedFor": r.votedFor, "electorates": [][]string{append([]string{r.id}, r.peers...)}';
    const edits = [
      ['report.go', 'Fields{', `Fields{${more}, `],
      ['report.go', 'status{r.role,', 'status{r.role + r.votedFor,'],
    ] as const;
    buildGoRaft(join(folder, 'telling'), { edits });
    const { found } = await searched(['commits-on-minority'], 1, 300, './telling');
    expect(found?.violation.invariant).toBe('raft/commit-on-majority');
    const right = await searched([], 1, 2, './telling');
    expect(right.found).toBe(null);
    expect(Object.keys(right.tally).filter((key) => key.startsWith('raft-suspicion'))).toEqual([]);
  });

  test('without a mistake it passes, and all five invariants are tested', async () => {
    const { found, tally } = await searched([], 1, amount(3, 60));
    expect(found).toBe(null);
    expect(tally).toHaveProperty('conclusive');
    expect(
      Object.keys(tally).filter((key) => /^(?:open raft|raft-lacks|raft-term-lost)/.test(key)),
    ).toEqual([]);
  });
});
