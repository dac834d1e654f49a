/** What a start costs, as a multiple of the processor time of a Node that does nothing. */
import { execSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const ROUNDS = 11;
const built = 'dist/sim/cli/main.js';
const small = 'scenarios/raft/basic-election.yaml';
const starts = {
  help: { args: [built, '--help'], bound: 3 },
  package: { args: [built, small], bound: 8 },
  checkout: { args: ['scripts/sim.mjs', small], bound: 20 },
};

/** Node knows the processor time of a process only from inside it. */
const meter = `process.on('exit', () => {
  const { user, system } = process.cpuUsage();
  require('node:fs').writeSync(3, String((user + system) / 1000));
});`;

export function startBench(): object {
  execSync('npm run --silent build');
  const folder = mkdtempSync(join(tmpdir(), 'schism-start-'));
  const preload = join(folder, 'meter.cjs');
  writeFileSync(preload, meter);
  const cpuMs = (args: readonly string[]) => {
    const { status, output } = spawnSync(process.execPath, ['--require', preload, ...args], {
      stdio: ['ignore', 'ignore', 'inherit', 'pipe'],
      // Reading certificates at each start would triple the measure, and flatter every ratio.
      env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined },
    });
    if (status !== 0) throw new Error(`node ${args.join(' ')} ended with ${status}`);
    return Number(output[3]);
  };
  const rows = Object.entries(starts).map(([name, { args, bound }]) => {
    const firstMs = Math.round(cpuMs(args));
    const pairs = Array.from({ length: ROUNDS }, () => [cpuMs(args), cpuMs(['-e', '0'])] as const);
    const ratio = median(pairs.map(([own, bare]) => own / bare));
    const ms = median(pairs.map(([own]) => own));
    return [name, { ratio, bound, isWithin: ratio <= bound, ms, firstMs }] as const;
  });
  rmSync(folder, { recursive: true });
  return Object.fromEntries(rows);
}

function median(numbers: readonly number[]): number {
  return Number(numbers.toSorted((a, b) => a - b)[numbers.length >> 1]?.toFixed(1));
}
