/** How an executable is declared does not decide what is done to it, or checked of it. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { simulate } from '../../../sim/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { isSkipped, missingC } from '../languages/nodes.ts';

const folder = resolve(temporaryFolder());
const at = (name: string): string => join(folder, name);

const declarations = {
  'a program': { run: at('db'), ready: { port: 7000 } },
  'a program with start': { run: at('db'), start: { ready: [{ port: 7000, expect: 'ok' }] } },
  'a module': { run: at('server.mjs'), server: true as const, under_test: true },
};
const app = { run: at('app.mjs') };

interface Case {
  readonly bug?: string;
  readonly command?: readonly string[];
  readonly program?: object;
  readonly scenario?: object;
}

let cases = 0;

async function outcomeOf(declaration: object, given: Case): Promise<[number, string]> {
  const { bug = 'none', command = ['run'], program, scenario } = given;
  const programs = { db: { ...declaration, args: [bug], count: 2, ...program }, app };
  const file = at(`case-${++cases}.yaml`);
  writeFileSync(file, JSON.stringify({ programs, duration: '1s', ...scenario }));
  const { code, out, err } = await cli([...command, file, '--seed=1', '-o', at('/')]);
  return [code, out + err];
}

const MANY_RUNS = ['run', '--runs=5', '--jobs=1'];
const PACED = ['search', '--runs=8', '--jobs=1', '--strategy=paced'];
const IN_FIRST_START = { nodes: 'db-1', before: 'write', file: '*/identity' };
const killedStart = {
  faults: [{ at: '0s', for: '10ms', failpoint: { ...IN_FIRST_START, effect: 'kill' } }],
};
const failedStart = { faults: [{ at: '0s', failpoint: { ...IN_FIRST_START, effect: 'fail' } }] };
const fullDisk = {
  faults: [{ at: '200ms', for: '300ms', disk: { nodes: 'db-1', problem: 'full' } }],
  machine: { short_writes: true },
};

const abilities: [name: string, given: Case, code: number, text: RegExp][] = [
  ['interruptions', { bug: 'race', command: MANY_RUNS }, 1, /✗ \w+\/no-(?:crash|uncaught-error)\b/],
  ['a pass without the race', { command: MANY_RUNS }, 0, /5 runs/],
  ['short writes', { bug: 'short-write', scenario: fullDisk }, 1, /SIGSEGV/],
  ['a kill in its first start', { bug: 'first-start', scenario: killedStart }, 1, /is_empty/],
  ['a pass if it survives that', { scenario: killedStart }, 0, /identity/],
  [
    'a restart after a disk error in its first start',
    { program: { restart: '100ms' }, scenario: failedStart },
    0,
    /code 1/,
  ],
  ['the checks of Raft', { bug: 'two-leaders' }, 1, /✗ raft\/election-safety/],
  ['the check of operations', { bug: 'wrong-read' }, 1, /✗ programs\/linearizable/],
  ['its writes in stories', { bug: 'asserts' }, 1, /appends to \/data\/log: "?entry/],
  [
    'known exits',
    { bug: 'asserts', program: { under_test: { known: ['served < 4'] } } },
    0,
    /Exits .*\(known\)/,
  ],
  ['--bin', { command: ['run', `--bin=${at('other')}`] }, 1, /served < 4/],
  [
    'a long absence with a disk that hangs',
    { bug: 'hung-disk', command: PACED, scenario: { faults: { disk: ['db'] }, duration: '8s' } },
    1,
    /began < 2/,
  ],
];

describe.skipIf(isSkipped('the abilities of nodes', missingC))('an executable', () => {
  beforeAll(() => {
    execFileSync('cc', ['-pthread', '-o', at('db'), join(import.meta.dirname, 'abilities.c')]);
    writeFileSync(at('other'), '#!/bin/sh\nexec ./db asserts\n', { mode: 0o755 });
    writeFileSync(
      at('server.mjs'),
      `export const server = { executables: ['${at('db')}'], install: 'cc',
        start: () => ({ init: [['mkdir', '/data/new']],
          ready: [{ port: 7000, expect: /ok/ }] }) };`,
    );
    writeFileSync(
      at('app.mjs'),
      `import { connect, createServer } from 'node:net';
      // The trial start would wait long for a program that never listens.
      createServer().listen(1);
      for (const host of ['db-1', 'db-2'])
        setInterval(() => connect(7000, host).on('error', () => {}).resume(), 100);`,
    );
  });

  describe.each(Object.entries(declarations))('declared as %s', (how, declaration) => {
    // A module differs most from a plain program, so it gets every ability.
    test.each(how === 'a module' ? abilities : abilities.slice(0, 1))(
      'gets %s',
      async (_name, given, code, text) => {
        expect(await outcomeOf(declaration, given)).toEqual([code, expect.stringMatching(text)]);
      },
    );

    test('answers finally', async () => {
      const replies = new Set<string>();
      await simulate({
        programs: { db: declaration },
        finally: async ({ db }) => void replies.add(await db.request(7000, '', /ok/)),
        faults: ['kill'],
        runs: 2,
        seed: 1,
      });
      expect([...replies]).toEqual(['ok']);
    });
  });

  test.each<Case>([
    { program: { under_test: false } },
    { scenario: { machine: { spares_servers: true } } },
  ])('is not interrupted with %j', async (given) => {
    const race = { ...given, bug: 'race', command: MANY_RUNS };
    const outcome = await outcomeOf(declarations['a module'], race);
    expect(outcome).toEqual([0, expect.not.stringContaining('Exits')]);
  });

  test('gets the arguments, variables, files and init of its host', async () => {
    const start = {
      args: ['-c', 'echo has $(cat /data/id) $ME $0; exec ./db', '{{#peers}}{{host}}{{/peers}}'],
      env: { ME: '{{address}}' },
      files: { '/data/given': '{{index}}' },
      init: [['mv', '/data/given', '/data/id']],
    };
    const [code, text] = await outcomeOf({ run: 'sh', start }, { scenario: { duration: '10ms' } });
    expect(text).toContain('has 1 10.0.0.1 db-2');
    expect(text).toContain('has 2 10.0.0.2 db-1');
    expect(code).toBe(0);
  });

  test.each<[object, number, RegExp]>([
    [{ run: 'no-such-db', start: { install: 'make install' } }, 2, /no-such-db.*make install/],
    [{ start: { init: [['no-such-tool']] } }, 2, /init needs "no-such-tool".*install it/],
    [{ start: { args: ['{{hots}}'] } }, 2, /yaml:1:\d+ unknown placeholder "hots"; did you/],
    [{ start: { files: { '/data/../etc/x': '' } } }, 2, /expected a path below \/data/],
    [{ start: { ready: [{ port: 1, expect: '(' }] } }, 2, /expected a regular expression/],
    [{ start: {}, env: { ID: '{{index}}' } }, 2, /move this to start.env/],
    [{ start: { init: [['false']] } }, 3, /does not start/],
    [{ run: 'true', start: {} }, 3, /does not start/],
  ])('with %j exits with %i', async (program, code, text) => {
    const outcome = await outcomeOf({ run: at('db') }, { program });
    expect(outcome).toEqual([code, expect.stringMatching(text)]);
  });
});
