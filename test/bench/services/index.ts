/** The cost of testing two typical services from the packed package, beside plain Node. */
import { execSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build, copyService, fix, install } from '../../outside/services/services.ts';
import { treeCpuMs } from '../process.ts';
import { figure, tableOf, type Row } from '../table.ts';
import { measurePlain, type Measured } from './plain.ts';

const [RUNS, FIRST_RUNS, MIGRATIONS] = [51, 3, 100];
const titles: Readonly<Record<Measured, string>> = {
  shop: 'Express with Prisma',
  billing: `NestJS with ${MIGRATIONS} migrations`,
};

export async function servicesBench(): Promise<{ goals: Row[] }> {
  const scratch = mkdtempSync(join(tmpdir(), 'bench-services-'));
  try {
    const packed = execSync(`npm pack --silent --pack-destination "${scratch}"`).toString();
    const folder = mkdtempSync(join(scratch, 'project-'));
    const tarball = join(scratch, packed.trim().split('\n').at(-1) ?? '');
    await install(folder, tarball, ['shop', 'billing']);
    return { goals: [...(await measure(folder, 'shop')), ...(await measure(folder, 'billing'))] };
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

async function measure(folder: string, service: Measured): Promise<Row[]> {
  copyService(folder, service);
  fix(folder, service);
  if (service === 'billing') addMigrations(folder);
  await build(folder);
  const cold = await runTest(folder, service, 1);
  const warm: number[] = [];
  while (warm.length < FIRST_RUNS) warm.push((await runTest(folder, service, 1)).cpuMs);
  const firstMs = warm.toSorted((a, b) => a - b)[FIRST_RUNS >> 1] ?? NaN;
  const many = await runTest(folder, service, RUNS);
  const requests = Math.round(many.requests / RUNS);
  const plain = await measurePlain(folder, service, requests);
  const first: Row = {
    what: `${titles[service]}: processor seconds for the first run, warm cache`,
    measured: firstMs / 1000,
    goal: { atMost: 5 },
    baseline: `cold cache ${figure(cold.cpuMs / 1000)}; plain Node ${figure(plain.firstMs / 1000)}`,
    limit: 'loading the packages, and for NestJS the migrations, which each process repeats',
  };
  const runMs = (many.cpuMs - firstMs) / (RUNS - 1);
  const rate: Row = {
    what: `${titles[service]}: a run of ${requests} requests, times their cost in warm plain Node`,
    measured: runMs / plain.runMs,
    goal: { atMost: 3 },
    baseline: `${figure(runMs)} ms; plain Node ${figure(plain.runMs)} ms`,
    limit: 'each run starts the service anew, and again after each crash',
  };
  console.error(tableOf([first, rate]));
  return [first, rate];
}

/** The service has one migration of its own. Each further one creates a table with an index. */
function addMigrations(folder: string): void {
  for (let number = 1; number < MIGRATIONS; number++) {
    const [time, table] = [1_700_000_000_000 + number, `table_${number}`];
    const text = `export class Table${time} {
      async up(runner) {
        await runner.query('create table ${table} (id serial primary key, name text not null)');
        await runner.query('create index on ${table} (name)');
      }
    }`;
    writeFileSync(join(folder, `src/migrations/${time}-table.ts`), text);
  }
}

/** Runs the service's own test in a new process, which then waits so that it can be measured. */
async function runTest(
  folder: string,
  service: Measured,
  runs: number,
): Promise<{ cpuMs: number; requests: number }> {
  const test = readFileSync(join(folder, `${service}.sim.test.mjs`), 'utf8');
  const changed = test.replace(/runs: \d+,\s+time: '\w+'/, `runs: ${runs}, time: '50m', seed: 1`);
  writeFileSync(join(folder, 'bench.mjs'), `${changed}process.stdin.resume();`);
  const child = spawn(process.execPath, ['--test-reporter=tap', 'bench.mjs'], {
    cwd: folder,
    env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined },
  });
  let [output, cpuMs] = ['', NaN];
  let notes = '';
  child.stderr.on('data', (chunk: Buffer) => (notes += chunk.toString()));
  child.stdout.on('data', (chunk: Buffer) => {
    output += chunk.toString();
    if (child.stdin.writableEnded || !/^(?:not )?ok 1/m.test(output)) return;
    cpuMs = treeCpuMs(child.pid);
    child.stdin.end();
  });
  await once(child, 'close');
  const [, done, requests = ''] = /^passed: (\d+) runs?, .*; ([\d,]+) requests/m.exec(notes) ?? [];
  if (child.exitCode !== 0 || Number(done) !== runs) throw new Error(`${service}:\n${output}`);
  return { cpuMs, requests: Number(requests.replaceAll(',', '')) };
}
