/** Nodes as people write them, in each language: the right one passes, and a wrong one is found. */
import { execFile, execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { main } from '../../cli/harness.ts';
import { amount, isSoak } from '../../helpers/amount.ts';
import { runAlone } from '../../linux/run-alone.ts';
import { folder, maelstrom, written } from '../../maelstrom/harness.ts';
import { built, isSkipped, missingC, testNodes, type TestNode } from './nodes.ts';

// Compiling tokio takes a minute, once.
vi.setConfig({ testTimeout: 900_000 });
afterEach(() => void vi.unstubAllEnvs());
/** A shim in front of Python doubles the time of a start. One test below has one. */
const plainPath = () => vi.stubEnv('PATH', `/usr/bin:${process.env['PATH']}`);
const FLAGS = '-w broadcast --time-limit 3 --nemesis partition --nemesis-interval 1';

async function hashInNewProcess(scenario: string): Promise<string> {
  const args = [...main, 'run', scenario, '--seed', '1', '--json'];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: folder });
  return (JSON.parse(stdout) as { hash: string }).hash;
}

for (const node of testNodes) {
  describe.skipIf(isSkipped(node.name, missingC ?? node.missing))(node.name, () => {
    test('passes with a partition, and with the habits of real nodes', async () => {
      const bin = built(node);
      plainPath();
      const { code, out } = await maelstrom(bin, `${FLAGS} habits`);
      expect([out, code]).toEqual([expect.stringContaining('no violation'), 0]);
    });

    test('gives the same hash in each process', async () => {
      const section = { bin: built(node), workload: 'broadcast', node_count: 2, time_limit: '2s' };
      const scenario = written('same.yaml', JSON.stringify({ name: 'same', maelstrom: section }));
      plainPath();
      const hashes: string[] = [];
      while (hashes.length < amount(2, 20)) hashes.push(await hashInNewProcess(scenario));
      expect([...new Set(hashes)]).toEqual([expect.stringMatching(/^\w{8,}$/)]);
    });

    test('a crash is a violation with its own stack trace', async () => {
      const bin = built(node);
      plainPath();
      const { code, out } = await maelstrom(
        bin,
        '-w broadcast --node-count 1 --time-limit 1 panic',
      );
      expect([out, code]).toEqual([expect.stringMatching(node.frame), 1]);
    });

    test.runIf(isSoak || node.file === 'tokio')('without retries it loses a message', async () => {
      const bin = built(node);
      plainPath();
      const { code, out } = await maelstrom(bin, `${FLAGS} no-retry`);
      expect([out, code]).toEqual([expect.stringContaining('lacks it'), 1]);
    });
  });
}

const go = testNodes[0] as TestNode;

test.skipIf(isSkipped('Go', missingC ?? go.missing))(
  'time passes in a select that spins',
  async () => {
    const { end, limit, ms } = await runAlone(built(go), { args: ['spins'] });
    // `ms` is the start of the last step, which lasts up to 2 ms. The first may last 100.
    expect([end, limit, ms >= 498]).toEqual([{ code: 0 }, null, true]);
  },
);

const python = testNodes.find(({ file }) => file === 'threads.py');

describe.skipIf(isSkipped('Python', missingC ?? python?.missing ?? null))('Python', () => {
  const node = join(import.meta.dirname, 'project/python/threads.py');

  test('a shim on PATH leads to a virtual environment with its packages', async () => {
    const venv = join(folder, 'venv');
    execFileSync('python3', ['-m', 'venv', '--without-pip', venv]);
    const ask = ['-c', 'import site; print(site.getsitepackages()[0], end="")'];
    const packages = execFileSync(join(venv, 'bin/python3'), ask, { encoding: 'utf8' });
    writeFileSync(join(packages, 'mine.pth'), join(node, '..'));
    mkdirSync(join(folder, 'shims'));
    const shim = `#!/usr/bin/env bash\nexec "$(dirname "$0")/../venv/bin/\${0##*/}" "$@"\n`;
    writeFileSync(join(folder, 'shims/python3'), shim, { mode: 0o755 });
    writeFileSync(join(folder, 'in-venv'), '#!/usr/bin/env python3\nimport threads\n', {
      mode: 0o755,
    });
    vi.stubEnv('PATH', `${join(folder, 'shims')}:${process.env['PATH']}`);
    const { code, out } = await maelstrom(join(folder, 'in-venv'), '-w broadcast --node-count 1');
    expect([out, code]).toEqual([expect.stringContaining('no violation'), 0]);
  });

  test('a node that polls its input without a pause passes', async () => {
    plainPath();
    const { code, out } = await maelstrom(
      join(node, '../polls.py'),
      '-w broadcast --node-count 1 --time-limit 1',
    );
    expect([out, code]).toEqual([expect.stringContaining('no violation'), 0]);
  });
});
