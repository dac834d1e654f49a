/** A server's own exits: always listed, and with `under_test` held against it. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { assert, beforeAll, describe, expect, test } from 'vitest';
import { faultsIn } from '../../../sim/evidence/injected.ts';
import { simulate } from '../../../sim/index.ts';
import { catalogue } from '../../../sim/load/registry/index.ts';
import { openAsWritten } from '../../../sim/load/run/index.ts';
import { search } from '../../../sim/pipeline/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { isSkipped, missingC } from '../languages/nodes.ts';

const folder = resolve(temporaryFolder());
const at = (name: string): string => join(folder, name);

const programsOf = (mode: string, more: object) => ({
  s: { run: at('server.mjs'), server: true as const, args: [mode], under_test: true, ...more },
  app: { run: at('app.mjs') },
});

let cases = 0;

async function outcomeOf(command: string[], mode: string, faults: object, more = {}) {
  const scenario = { programs: programsOf(mode, more), faults, duration: '5s', machine: 'mild' };
  const file = at(`case-${++cases}.yaml`);
  writeFileSync(file, JSON.stringify(scenario));
  const { code, out, err } = await cli([...command, file, '--seed', '1', '-o', at('/')]);
  return [code, out + err];
}

describe.skipIf(isSkipped('the exits of servers', missingC))('the exits of a server', () => {
  beforeAll(() => {
    execFileSync('cc', ['-o', at('store'), join(import.meta.dirname, 'exits.c')]);
    copyFileSync(at('store'), at('newer'));
    writeFileSync(
      at('server.mjs'),
      `export const server = { executables: ['${at('store')}'], install: 'cc',
        expectedExit: /was removed/, start: ({ options }) =>
          ({ ready: [{ port: 7000, ...(options.greets && { expect: /ok/ }) }] }) };`,
    );
    writeFileSync(
      at('app.mjs'),
      `import { connect } from 'node:net';
      setInterval(() => connect(7000, 's').on('error', () => {}).resume(), 400);`,
    );
  });

  const once = (kind: string) => [{ at: '500ms', [kind]: 's', for: '100ms' }];
  const failing = [{ at: '500ms', disk: { nodes: 's', problem: 'failing' }, for: '500ms' }];
  const inFirstStart = [
    {
      at: '0s',
      for: '10ms',
      failpoint: { nodes: 's', before: 'write', file: '/data/log', effect: 'kill' },
    },
  ];
  const known = { under_test: { known: ['served < 3'] } };

  test.each<[string, unknown[], object, number, RegExp]>([
    ['right', [...once('kill'), { at: '2s', stop: 's', for: '1s' }], {}, 0, /^(?![^]*Exits)/],
    ['asserts', [], { under_test: false }, 0, /Exits +1 × s was killed by SIGABRT: .*served </],
    ['asserts', [], {}, 1, /no-crash[^]*served < 3[^]*main/],
    ['asserts', [], known, 0, /Exits .*\(known\)/],
    ['watches asserts', [], {}, 1, /no-crash[^]*inotify_init1/],
    ['watches asserts mute', [], {}, 3, /inotify_init1/],
    ['watches panics', once('kill'), {}, 1, /SIGABRT.*: the key is gone/],
    ['watches refuses', once('kill'), {}, 1, /crash loop[^]*inotify_init1/],
    ['asserts null', [], known, 1, /SIGSEGV in follow_null/],
    [
      'catches null',
      [],
      {},
      1,
      /^(?![^]*SIGABRT)[^]*key: .s: was killed by SIGSEGV in follow_null/,
    ],
    ['hides null', [], {}, 1, /SIGSEGV in follow_null/],
    ['catches asserts', [], {}, 1, /key: .s: .*served < #.* in main/],
    ['probes asserts', [], {}, 1, /^(?![^]*SIGSEGV)[^]*SIGABRT/],
    ['survives asserts', [], {}, 1, /^(?![^]*SIGSEGV)[^]*SIGABRT/],
    ['shutdown', once('stop'), {}, 1, /SIGSEGV in follow_null/],
    [
      'drains',
      [{ at: '1s', stop: { nodes: 's', grace_ms: 500, restart_after: '1s' } }],
      {},
      0,
      /passed/,
    ],
    ['right', failing, {}, 0, /SIGABRT.*\(disk error\)/],
    ['careless', failing, {}, 1, /SIGSEGV/],
    ['needs-log', once('wipe'), {}, 0, /\(damaged disk\)/],
    ['refuses', once('kill'), {}, 1, /crash loop[^]*cannot read the log/],
    ['refuses', once('kill'), { under_test: false }, 3, /cannot read the log/],
    ['header', inFirstStart, {}, 0, /passed/],
    ['header hangs', inFirstStart, {}, 1, /s never becomes ready after its first start/],
    ['quits', once('kill'), {}, 1, /crash loop[^]*already running/],
    ['leaves', once('kill'), {}, 0, /Exits .*exited with code 0/],
    ['lingers', once('kill'), {}, 0, /stopped \(expected\)/],
    ['removed', once('kill'), {}, 0, /was removed \(expected\)/],
    [
      'right',
      [
        { at: '1s', upgrade: 's' },
        { at: '1s', kill: 's', for: '3500ms' },
      ],
      { next: ['./newer'] },
      0,
      /this is newer[^]*store and then newer/,
    ],
    ['right', [], { next: ['./none'] }, 2, /next names \.\/none/],
    ['mute', [], {}, 0, /Covered/],
    ['mute', [], { options: { greets: true } }, 3, /port 7000, but closes them without a reply/],
  ])('%s, with %j and %j', async (mode, faults, more, code, text) => {
    const outcome = await outcomeOf(['run'], mode, faults, more);
    expect(outcome).toEqual([code, expect.stringMatching(text)]);
  });

  // The keys of the handler are those that versions 0.6.0 and 0.7.0 have printed.
  test.each<[string, string, number]>([
    ['servers/no-crash', 's: was killed by SIGSEGV in follow_null', 0],
    ['servers/no-crash', 's: fatal error at # in follow_null', 0],
    ['servers/no-crash', 's: was killed by SIGABRT in follow_null', 0],
    ['servers/no-crash', 's: was killed by SIGSEGV in main', 1],
    ['programs/no-uncaught-error', 's: was killed by SIGSEGV in follow_null', 0],
    ['programs/no-uncaught-error', 's: was killed by SIGABRT in follow_null', 0],
    ['programs/no-uncaught-error', 's: was killed by SIGSEGV in main', 1],
  ])('a caught crash and an entry of %s with the key %s', async (invariant, key, code) => {
    const asServer = programsOf('catches null', {});
    const asProgram = { ...asServer, s: { run: at('store'), args: ['catches null'] } };
    const programs = invariant === 'servers/no-crash' ? asServer : asProgram;
    const scenario = { programs, known: [{ invariant, key }], duration: '5s', machine: 'mild' };
    writeFileSync(at('caught.yaml'), JSON.stringify(scenario));
    const outcome = await cli([at('caught.yaml'), '--seed', '1', '-o', at('/')]);
    expect(outcome.code, outcome.out + outcome.err).toBe(code);
  });

  test('the checks of services do not report its known exit', async () => {
    const scenario = {
      programs: programsOf('asserts', known),
      checks: ['no-exit'],
      duration: '5s',
    };
    writeFileSync(at('checks.yaml'), JSON.stringify(scenario));
    const { code, out } = await cli([at('checks.yaml'), '--seed', '1', '-o', at('/')]);
    expect([code, out]).toEqual([0, expect.stringMatching(/Exits .*\(known\)/)]);
  });

  test('an entry of 0.6.0, which lacks the reason of an abort, still matches', async () => {
    const scenario = {
      programs: programsOf('panics', {}),
      faults: once('kill'),
      known: [{ invariant: 'servers/no-crash', key: 's: was killed by SIGABRT in main' }],
      duration: '1s',
    };
    writeFileSync(at('former.yaml'), JSON.stringify(scenario));
    const { out } = await cli([at('former.yaml'), '--seed', '1', '-o', at('/')]);
    expect(out).toContain('the key is gone');
    expect(out).not.toContain('{ invariant: "servers/no-crash"');
  });

  test('a search waits for a server that hangs in its restart', async () => {
    const outcome = await outcomeOf(['search', '--runs=10', '--jobs=1'], 'hangs', ['kill']);
    expect(outcome).toEqual([1, expect.stringContaining('s hangs in its restart')]);
  });

  test('a search cuts a member under test off from its peers alone', async () => {
    // These members never talk to each other, so `Covered` would not count such a cut.
    const bridgesIf = async (under_test: boolean) => {
      const programs = programsOf('right', { count: 3, under_test });
      const keys = { programs, faults: { partition: ['s'] }, duration: '5s', machine: 'mild' };
      const opened = await openAsWritten(JSON.stringify(keys), at('cut.yaml'), catalogue);
      assert(opened.ok);
      const target = { subject: opened.open, seed: '1', strategy: 'paced' };
      const { found, tally } = await search(target, { runs: 12 });
      expect(found).toBeNull();
      return faultsIn(tally)['bridge'] ?? 0;
    };
    expect(await bridgesIf(true)).toBeGreaterThanOrEqual(3);
    expect(await bridgesIf(false)).toBe(0);
  });

  test('simulate reports the stack', async () => {
    const tested = simulate({ programs: programsOf('null', {}), runs: 2, seed: 1 });
    await expect(tested).rejects.toThrow(/on its stack:\s+follow_null/);
  });
});
