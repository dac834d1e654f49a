/** The packed package finds the bug in each of three typical services, and passes the fixed one. */
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { unfolded } from '../../helpers/shown.ts';
import { copyInstalled } from '../install/installed.ts';
import { Project } from '../install/project.ts';
import { isSoak } from '../../helpers/amount.ts';
import { addLogin, build, copyService, fix, install, type Service } from './services.ts';
import { useMemoryForFiles } from '../in-memory.ts';
import { temporaryFolder } from '../../cli/harness.ts';

useMemoryForFiles();

const project = new Project(join(temporaryFolder(), 'my projéct'));
const env = { SCHISM_SEED: '1', TMPDIR: tmpdir() };

// In CI, frameworks.outside.ts runs NestJS and Next.js.
const services: Service[] = isSoak ? ['shop', 'billing', 'notes'] : ['shop'];

beforeAll(async () => {
  await install(project.folder, null, services);
  copyInstalled(project.folder);
});

/** Builds the service with its bug, and returns the output of a command that has to fail. */
async function runBroken(service: Service, command: string): Promise<string> {
  copyService(project.folder, service);
  await build(project.folder);
  return unfolded(await project.run(command, 1, env));
}

/** Applies the fix, builds again, and returns the output of a test file that has to pass. */
async function runFixed(service: Service, file: string): Promise<string> {
  fix(project.folder, service);
  await build(project.folder);
  return project.run(`node --test ${file}`, 0, env);
}

test('Express with Prisma: a lost update sells more than the stock', async () => {
  const report = await runBroken('shop', 'node --test shop.sim.test.mjs');
  expect(report).toMatch(
    /UPDATE products(?:(?! \d+ ms ).)*waits for a lock[^]*finally fails at shop\.sim/,
  );
  expect(report).toContain('it fails without any fault');
  expect(await runFixed('shop', 'shop.sim.test.mjs')).toMatch(/10 runs, .*201 ×/);
});

test.runIf(isSoak)(
  'NestJS with TypeORM and BullMQ: a retried job writes a second invoice',
  async () => {
    const report = await runBroken('billing', 'node --test billing.sim.test.mjs');
    expect(report).toMatch(/INSERT INTO "invoices"[^]*finally fails at billing\.sim/);
    expect(report).toMatch(/Shrunk \d+ → \d+ faults?[^;.]*\./);
    expect(await runFixed('billing', 'billing.sim.test.mjs')).toMatch(/10 runs, .*201 ×/);
  },
);

test.runIf(isSoak)(
  'Next.js: try finds that the only connection to Postgres is never replaced',
  async () => {
    copyService(project.folder, 'notes');
    // Probes that keep succeeding must not hide the page. They also cost far less than it does.
    for (const probe of ['live', 'ready'])
      project.write(`app/${probe}/route.js`, "export const GET = () => new Response('ok');");
    await build(project.folder);
    const command = 'npx --no schism try / /live /ready --runs 10 --time 10m';
    const report = await project.run(command, 1, env);
    expect(report).toMatch(/✗ web does not recover: .*GET \/ still gets 500.*, when /);
    expect(await runFixed('notes', 'web.sim.test.mjs')).toMatch(/pass 3\b/);
  },
);

// The second invoice of billing is in no answer of the service, so only a rule finds it.
test.runIf(isSoak).each<[Service, RegExp]>([
  ['shop', /✗ POST \/products\/\w+\/orders succeeds twice/],
  ['billing', /Tables written: .*orders/],
  ['notes', /✗ web does not recover: .*GET \/ still gets 500/],
])('plain try gets past a login of %s', async (service, expected) => {
  copyService(project.folder, service);
  addLogin(project.folder, service);
  await build(project.folder);
  const report = await project.run('npx --no schism try --runs 28 --time 10m || true', 0, env);
  expect(report).toContain('each client logs in');
  expect(report).toMatch(expected);
});
