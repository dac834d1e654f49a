/** The packed package under Jest 29 and 30: CommonJS, ES modules, and ts-jest as NestJS has it. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { copyInstalled } from '../install/installed.ts';
import { Journey } from '../install/journey.ts';
import { isSoak } from '../../helpers/amount.ts';
import { copyLock } from '../locked.ts';

const app = `const { observe } = require('schism/observe');
let count = 0;
setInterval(() => observe({ count: ++count }), 100);
if (process.env.REJECT) Promise.reject(new Error('lost'));
`;

const names = {
  schism: 'search, simulate',
  'schism/history': 'check, register',
  'schism/stand-ins': 'http',
  'schism/protocols/raft': 'paperRules',
};

/** Valid as JavaScript and as strict TypeScript. */
const tests = `
const app = { run: './app.cjs' };
const options = { faults: [], runs: 2, seed: 1, time: '60s' };

test('a rule holds, with values and a signal from this realm', async () => {
  const programs = { app, other: { run: http([{ path: '/', body: { a: [1] } }]) } };
  const { signal } = new AbortController();
  const eventually = { counts: (shown = { app: Object() }) => shown.app[0]?.count > 2 };
  expect(await simulate({ ...options, programs, eventually, signal })).toMatchObject({ runs: 2 });
});

test('a violation rejects', () =>
  expect(
    simulate({ ...options, programs: { app }, always: { low: ({ app }) => app[0]?.count !== 3 } }),
  ).rejects.toThrow(/always.low/));

test('an unhandled rejection ends the program, not Jest', () =>
  expect(
    simulate({ ...options, programs: { app: { ...app, env: { REJECT: 1 } } } }),
  ).rejects.toThrow(/no-uncaught-error[^]*lost/));

test('the error of a rule is explained', () =>
  expect(
    simulate({ ...options, programs: { app }, always: { typo: (all) => Object(all).ap.length } }),
  ).rejects.toThrow('the programs are app'));

test('fake timers do not reach the simulator', async () => {
  jest.useFakeTimers();
  expect((await search('./raft.yaml', { runs: 40 })).runs).toBe(40);
  jest.useRealTimers();
});

test('the other exports load', () => {
  expect(paperRules).toHaveProperty('quorum');
  expect([typeof check, typeof register]).toEqual(['function', 'function']);
});
`;

const importing = Object.entries(names).map(([from, all]) => `import { ${all} } from '${from}';`);
const requiring = Object.entries(names).map(
  ([from, all]) => `const { ${all} } = require('${from}');`,
);
const env = { SCHISM_SEED: '1', SCHISM_TIME: '50s' };

describe.each([
  ['29.7.0', 'commonjs'],
  ['30.5.2', 'nodenext'],
])('Jest %s', (version, module) => {
  const project = new Journey();
  const configure = (manifest: object) => project.write('package.json', JSON.stringify(manifest));
  beforeAll(async () => {
    const locked = join(import.meta.dirname, `jest-${version.split('.')[0]}`);
    cpSync(locked, project.folder, { recursive: true });
    copyLock(locked, project.folder);
    await project.run('npm ci');
    copyInstalled(project.folder);
    project.write('src/app.cjs', app);
    project.write('src/raft.yaml', 'protocol: raft\ncluster_config: { nodes: 3 }\nduration: 1s\n');
  });

  /** Runs the command that `init --programs` prints. */
  async function expectInitWorks(folder: string): Promise<void> {
    const [command = ''] =
      /(?<=^ {2}).*/m.exec(await project.run('npx --no schism init --programs')) ?? [];
    expect(command).toContain('jest');
    expect(await project.run(command, 1, env)).toMatch(
      /always.each-order[^]*Tests: +1 failed, 1 total/,
    );
    await project.run(`rm -r ${folder}`);
  }

  // The short version tests each way of loading under one version of Jest.
  const [isPlain, isTyped] = [isSoak || module === 'nodenext', isSoak || module === 'commonjs'];

  test.runIf(isPlain)('CommonJS without any configuration', async () => {
    configure({ devDependencies: { jest: version } });
    project.write('src/required.test.js', `${requiring.join('\n')}${tests}`);
    expect(await project.run('npx --no jest required --testTimeout 60000')).toContain('6 passed');
    await expectInitWorks('shop');
  });

  test.runIf(isPlain)('ES modules', async () => {
    configure({ type: 'module', devDependencies: { jest: version } });
    const head = [...importing, "import { jest } from '@jest/globals';"];
    project.write('src/imported.test.js', `${head.join('\n')}${tests}`);
    const said = await project.run('npx --no jest imported --testTimeout 60000', 0, {
      NODE_OPTIONS: `${project.env['NODE_OPTIONS'] ?? ''} --experimental-vm-modules`,
    });
    expect(said).toContain('6 passed');
    await expectInitWorks('shop');
  });

  test.runIf(isTyped)(`ts-jest with module ${module} checks the types`, async () => {
    configure({
      devDependencies: { jest: version, 'ts-jest': '*', '@types/jest': '*' },
      jest: {
        moduleFileExtensions: ['js', 'json', 'ts'],
        rootDir: 'src',
        testRegex: String.raw`.*\.spec\.ts$`,
        transform: { [String.raw`^.+\.(t|j)s$`]: 'ts-jest' },
      },
    });
    const isolatedModules = module === 'nodenext';
    const compilerOptions = {
      module,
      isolatedModules,
      target: 'es2021',
      strict: true,
      skipLibCheck: true,
    };
    project.write('tsconfig.json', JSON.stringify({ compilerOptions }));
    const wrong =
      "// @ts-expect-error\nvoid (() => simulate({ programs: {}, faults: ['crsh'] }));\n";
    project.write('src/typed.spec.ts', `${importing.join('\n')}${tests}${wrong}`);
    expect(await project.run('npx --no jest typed --testTimeout 60000')).toContain('6 passed');
    if (isolatedModules) await project.run('npx --no -- tsc --noEmit');
    await expectInitWorks('shop src/shop');
    project.write('server.js', "require('http').createServer(() => process.exit(3)).listen(80);");
    const tried = await project.run('npx --no schism try /a --seed 1 --runs 2', 1);
    expect(tried).toContain('Wrote src/app.sim.spec.ts');
    expect(await project.run('npx --no jest app.sim', 1)).toContain('service/no-exit');
  });
});
