/** `runtime: 'node'`: add-ons, threads and processes on the real executable, under faults. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { simulate } from '../../../sim/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { isSoak } from '../../helpers/amount.ts';
import { runFile } from '../../programs/run-programs.ts';
import { failureOf } from '../../simulate/phases/project.ts';
import { isSkipped, missingC } from '../languages/nodes.ts';
import { copyLock } from '../locked.ts';

const cwd = temporaryFolder();
const FROM_SOURCE = {
  npm_config_build_from_source: 'true',
  npm_config_nodedir: dirname(dirname(process.execPath)),
};
const npm = (...args: string[]) =>
  execFileSync('npm', [...args, '--no-audit', '--no-fund', '--prefer-offline'], {
    cwd,
    // SQLite compiles much faster without optimisation.
    env: { ...process.env, CFLAGS: '-O0', CXXFLAGS: '-O0', ...FROM_SOURCE },
  });
const search = { seed: 1, time: '10m', duration: '4s' } as const;

function write(files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
}

function runAlone(run: string, more = {}) {
  const programs = { one: { run, runtime: 'node', ...more } };
  return runFile(JSON.stringify({ name: run, programs, duration: '3s' }), join(cwd, 'a.yaml'), '1');
}

describe.skipIf(isSkipped('the real node', missingC))('the real node', () => {
  beforeAll(() => {
    cpSync(join(import.meta.dirname, 'project'), cwd, { recursive: true });
    copyLock(cwd, cwd);
    npm('ci', '--ignore-scripts');
  });

  test('a thread, a child process, a shell and sharp give what they give on Linux', async () => {
    const expected = execFileSync(process.execPath, ['parts.mjs'], { cwd, encoding: 'utf8' });
    const { said, violation } = await runAlone('./parts.mjs');
    expect([said.map((line) => `${line.replace('one: ', '')}\n`).join(''), violation]).toEqual([
      expected,
      null,
    ]);
  });

  const ledger = (SYNCHRONOUS: string, DRIVER = 'libsql') =>
    ({ db: { run: 'npm start', cwd, runtime: 'node', env: { DRIVER, SYNCHRONOUS } } }) as const;

  test.each([
    ['FULL', null],
    ['NORMAL', expect.stringContaining('read')],
  ])('SQLite with synchronous = %s, in a power cut', async (setting, expected) => {
    const faults = [{ at: '1300ms', crash: 'db', for: '100ms' }];
    const scenario = {
      name: 'a',
      programs: ledger(setting),
      faults,
      machine: 'mild',
      duration: '2s',
    };
    const { violation } = await runFile(JSON.stringify(scenario), join(cwd, 'a.yaml'), '1');
    expect(violation).toEqual(expected);
  });

  test.runIf(isSoak)(
    'better-sqlite3 loses a commit in a search, unless it syncs',
    async () => {
      npm('install', 'better-sqlite3@12.4.1');
      const searched = (setting: string) =>
        simulate({
          ...search,
          runs: 30,
          programs: ledger(setting, 'better-sqlite3'),
          faults: ['crash'],
        });
      await searched('FULL');
      expect(await failureOf(searched('NORMAL'))).toContain('programs/linearizable');
    },
    1_800_000,
  );

  test.each([
    ['CommonJS', '{}', ''],
    ['CommonJS with a top-level await', '{}', 'await null;'],
    ['ES modules', '{ "type": "module" }', ''],
  ])(
    'TypeScript as %s: paths, observe, and the line of a rejection',
    async (name, manifest, wait) => {
      const folder = name.replaceAll(' ', '-');
      write({
        [`${folder}/package.json`]: manifest,
        [`${folder}/tsconfig.json`]: '{ "compilerOptions": { "paths": { "@/*": ["./src/*"] } } }',
        [`${folder}/src/n.json`]: '7',
        [`${folder}/src/kind.ts`]: 'export enum Kind { First = 1 }',
        [`${folder}/src/fail.ts`]: `type Never = never;\n
        export async function fail(): Promise<Never> { throw new RangeError('too far'); }`,
        [`${folder}/main.ts`]: `import { observe } from 'schism'; import { Kind } from '@/kind';
        import { fail } from './src/fail.js'; import n from './src/n.json'; ${wait}
        observe({ operation: new Set([Kind.First, n]), file: import.meta.url.slice(-7) });
        setTimeout(fail, 100);`,
      });
      const text = await failureOf(
        simulate({
          ...search,
          runs: 1,
          faults: [],
          programs: { app: { run: join(cwd, folder, 'main.ts'), runtime: 'node' } },
        }),
      );
      expect(text).toContain('app exited with an uncaught error: RangeError: too far');
      expect(text).toMatch(/\(at src\/fail\.ts:3\)/);
      expect(text).toMatch(/operation = \[1, ?7\].*main\.ts/);
    },
  );

  test.each([
    ['process.exit(3)', /^one exited with code 3$/],
    ['process.exitCode = 4', /^one exited with code 4$/],
    ["throw 'text'", /uncaught error: .*text/],
    ["process.on('uncaughtException', () => {}); throw new Error()", /^passed$/],
  ])('%s ends it as it ends the simulated Node.js', async (code, expected) => {
    write({ 'ends.cjs': code });
    for (const runtime of ['node', undefined]) {
      const { violation } = await runAlone('./ends.cjs', { runtime });
      expect(violation ?? 'passed').toMatch(expected);
    }
  });

  test('a package that is not installed is no violation', async () => {
    write({ 'lacks.cjs': "require('absent')" });
    await expect(runAlone('./lacks.cjs')).rejects.toThrow(
      /one cannot start: .*Cannot find module 'absent'/,
    );
  });

  describe('sockets', () => {
    test.each([
      ['works', { DRAINS: 1 }, null],
      ['works', {}, 'api drops GET /works, which was in flight when it received SIGTERM'],
      ['throws', {}, 'a worker of api exits with an uncaught TypeError: no such route'],
    ])('cluster: GET /%s with %j, and SIGTERM', async (path, env, expected) => {
      write({
        'asks.mjs': `setTimeout(() => fetch('http://api:3000/${path}').catch(() => {}), 1000);`,
      });
      const scenario = {
        name: 'a',
        programs: {
          api: { run: './cluster.cjs', runtime: 'node', env },
          user: { run: './asks.mjs' },
        },
        checks: ['graceful-shutdown', 'no-exit'],
        faults: [{ at: '1200ms', stop: 'api' }],
        duration: '3s',
      };
      const { violation } = await runFile(JSON.stringify(scenario), join(cwd, 'a.yaml'), '1');
      expect(violation).toBe(expected);
    });

    test('c-ares finds the name server of the cluster', async () => {
      write({
        'dns.cjs': "require('node:dns').resolve4('one', (error, all) => console.log(...all))",
      });
      expect((await runAlone('./dns.cjs')).said).toEqual([expect.stringMatching(/^one: 10\.0\./)]);
    });

    test('try switches to it, and runs the executable of a service in Python', async () => {
      write({
        'shop/Dockerfile': 'FROM node:20\nWORKDIR /srv\nCOPY . .\nCMD node api.cjs',
        'shop/prices/Dockerfile':
          'FROM python\nWORKDIR /app\nCOPY . .\nCMD python -m http.server $PORT',
        'shop/prices/tea': '3',
        'shop/package.json': '{}',
        'shop/compose.yaml': `services:
  api: { build: ., ports: ['3000:3000'], depends_on: [prices], restart: always }
  prices: { build: prices, environment: { PORT: 8000 }, restart: always }`,
        'shop/api.cjs': `const db = new (require('libsql'))('/srv/visits.db');
          const server = require('node:http').createServer(async (request, response) => {
            db.exec('CREATE TABLE IF NOT EXISTS visits (n); INSERT INTO visits VALUES (1)');
            const signal = AbortSignal.timeout(2000);
            const price = await fetch('http://prices:8000/tea', { signal })
              .then((one) => one.text()).catch(() => null);
            response.writeHead(price === '3' ? 200 : 503, { connection: 'close' }).end();
          }).listen(3000);
          process.on('SIGTERM', () => server.close(() => process.exit()));`,
      });
      const before = process.cwd();
      process.chdir(join(cwd, 'shop'));
      const flags = '--seed 1 --runs 2 --time 10m --service api --json'.split(' ');
      const { out } = await cli([
        'try',
        ...flags,
        '--executable',
        'prices=/usr/bin/python3',
        '/price',
      ]).finally(() => process.chdir(before));
      const { summary, requests, findings, doubts, test: written } = JSON.parse(out);
      expect(summary.join('\n')).toMatch(/api needs an add-on.*runtime: 'node'/);
      expect([findings, doubts, requests['200'] > 0]).toEqual([[], [], true]);
      expect(readFileSync(join(cwd, 'shop', written.file), 'utf8')).toMatch(/runtime: 'node'/);
    });
  });
});
