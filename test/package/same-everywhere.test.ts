/**
 * The same scenario and seed give the same hash under another Node and from the packed package; and
 * what that package writes runs where it is installed.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { secondNode } from '../../scripts/second-node.mjs';

const root = join(import.meta.dirname, '../..');
const scenarios = ['scenarios/split-brain.yaml', 'scenarios/raft/lossy-reordering-network.yaml'];
const asked = ['--seed', '20260117', '--no-trace', '--json'];
const other = secondNode();

const folder = mkdtempSync(join(tmpdir(), 'schism-package-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const installed = join(folder, 'node_modules/.bin/schism');

const vitest = join(root, 'node_modules/.bin/vitest');
const tsc = join(root, 'node_modules/.bin/tsc');

/** As if it were installed there: the same files, without asking a registry. */
function link(name: string): void {
  const path = join(folder, 'node_modules', name);
  if (!existsSync(path)) symlinkSync(join(root, 'node_modules', name), path);
}

/** Hashes that a command prints for the scenarios. */
function hashes(program: string, args: readonly string[], cwd: string): string[] {
  const all = [...args, 'run', ...scenarios, ...asked];
  const text = execFileSync(program, all, {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  return (JSON.parse(text) as { hash: string }[]).map(({ hash }) => hash);
}

const here = () => hashes(process.execPath, ['--import', 'tsx', 'sim/cli/main.ts'], root);

describe('the hash of a run', () => {
  if (other === null) console.log('NOTICE: no second Node (npm run second-node): test skipped');
  test.skipIf(other === null)('is the same under another version of Node', () => {
    // Node 24 reads TypeScript without tsx, so this also shows that types alone are stripped.
    expect(hashes(other as string, ['--import', 'tsx', 'sim/cli/main.ts'], root)).toEqual(here());
  });

  test('is the same from the compiled package, installed in an empty folder', (context) => {
    const npm = (args: readonly string[], cwd: string) =>
      execFileSync('npm', args, { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
    npm(['pack', '--pack-destination', folder, '--loglevel', 'error'], root);
    const tarball = readdirSync(folder).find((name) => name.endsWith('.tgz')) ?? '';
    expect(tarball).toMatch(/^schism-/);
    npm(['init', '-y'], folder);
    try {
      npm(
        ['install', '--no-audit', '--no-fund', '--fetch-retries=1', join(folder, tarball)],
        folder,
      );
    } catch (error) {
      console.log(
        `NOTICE: no registry to install dependencies from: test skipped (${String(error)})`,
      );
      context.skip();
    }
    cpSync(join(root, 'scenarios'), join(folder, 'scenarios'), { recursive: true });
    expect(hashes(installed, [], folder)).toEqual(here());
  });

  test('somebody begins there with a protocol of his own, which runs and is tested', (context) => {
    if (!existsSync(installed)) context.skip();
    const own = join(folder, 'own');
    const said = execFileSync(installed, ['init', own, '--protocol'], { encoding: 'utf8' });
    expect(said).toContain('npx --no vitest run');
    const run = [join(own, 'scenarios/lock.yaml'), '--no-trace', '-q'];
    const readsTypes = Boolean(Reflect.get(process.features, 'typescript'));
    const told = spawnSync(installed, run, { cwd: own, encoding: 'utf8' });
    const wanted = readsTypes ? '' : 'this Node reads TypeScript with tsx only';
    expect(told.stderr).toContain(wanted);
    link('tsx');
    // Nor do its types need vitest, of which no two versions declare their matchers alike.
    writeFileSync(join(own, 'typed.ts'), "export { runMatchers } from 'schism/property';\n");
    const alone = ['--noEmit', '--strict', '--module', 'nodenext', 'typed.ts', '--ignoreConfig'];
    expect(spawnSync(tsc, alone, { cwd: own, encoding: 'utf8' }).stdout).toBe('');
    link('vitest');
    expect(execFileSync(installed, run, { cwd: own, encoding: 'utf8' })).toContain('passed');
    const tested = spawnSync(vitest, ['run', '--testTimeout=60000', '--root', own, 'lock'], {
      encoding: 'utf8',
    });
    expect(tested.stdout).toContain('2 passed');
    // Vitest does not look at types; an editor does.
    const typed = spawnSync(tsc, ['-p', own, '--skipLibCheck', 'false'], { encoding: 'utf8' });
    expect(typed.stdout).toBe('');
  });

  test('a trace becomes a test there, which fails until the error is mended', (context) => {
    if (!existsSync(installed)) context.skip();
    const trace = join(root, 'traces/raft/commit-old-term.msgpack');
    const written = join(folder, 'found.test.ts');
    const args = ['trace', 'export', '--format', 'vitest', trace, '--out', written];
    execFileSync(installed, args, { cwd: folder });
    link('vitest');
    const tested = () => spawnSync(vitest, ['run', written], { cwd: folder, encoding: 'utf8' });
    const failed = tested();
    expect(failed.stdout + failed.stderr).toContain('raft/leader-completeness is violated');
    expect(failed.status).toBe(1);
    const text = readFileSync(written, 'utf8');
    writeFileSync(written, text.replace(/^mutants:.*\n(?: +- .*\n)*/m, ''));
    const passed = tested();
    expect(passed.stdout).toContain('1 passed');
    expect(passed.status).toBe(0);
  });
});
