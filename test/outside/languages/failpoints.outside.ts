/** A search finds the mistakes that need a fault at one file call, and passes the repairs. */
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { isSkipped, missingC } from './nodes.ts';

const folder = temporaryFolder();
const at = (name: string) => join(folder, name);

function scenario(program: object, more: object): string {
  const programs = { node: { run: './failpoints', ...program } };
  writeFileSync(at('test.yaml'), JSON.stringify({ programs, duration: '6s', ...more }));
  return at('test.yaml');
}

const run = async (file: string) =>
  (await cli(['run', file, '-o', at('run.msgpack'), '--no-html'])).code;

describe.skipIf(isSkipped('system calls', missingC))('faults at file calls (seed 1)', () => {
  beforeAll(() => {
    const source = join(import.meta.dirname, '../../linux/nodes/failpoints.c');
    execFileSync('gcc', ['-w', '-pthread', source, '-o', at('failpoints')]);
  });

  const ready = { port: 80 };
  test.each([
    ['start', 'kill', {}, /node is killed before it writes \/data\/id/],
    ['start', 'kill', { ready, restart: '1s' }, /node is killed before it writes \/data\/id/],
    ['start', 'crash', { ready }, /node crashes before it \w+ \/data\/id/],
    ['lease', 'disk', {}, /node waits .* for its disk when it writes \/data\/log/],
    ['unchecked', 'disk', {}, /node gets EIO when it writes \/data\/log/],
  ])('%s under %s, with %j', async (part, kind, program, story) => {
    // A search does not replace the scenario that the test before has edited.
    rmSync(at('found.yaml'), { force: true });
    const trace = at('found.msgpack');
    const search = (version: string, allowed: string, runs: number) => {
      const file = scenario({ args: [part, version], ...program }, { allowed_faults: [allowed] });
      return cli(['search', file, '-j', '1', '--seed', '1', '--runs', `${runs}`, '-o', trace]);
    };
    expect(await search('right', kind, 40)).toMatchObject({ code: 0 });
    expect(await search('wrong', kind === 'disk' ? 'kill' : 'stop', 15)).toMatchObject({ code: 0 });
    expect(await search('wrong', kind, 200)).toMatchObject({
      code: 1,
      out: expect.stringMatching(story),
    });
    expect((await cli(['replay', trace])).out).toContain('the same run');
    const saved = at('found.yaml');
    expect(await run(saved)).toBe(1);
    writeFileSync(saved, readFileSync(saved, 'utf8').replace('wrong', 'right'));
    expect(await run(saved)).toBe(0);
  });

  test.each(['fsync', 'dsync', 'msync'])('%s blocks only its own thread', async (part) => {
    expect(await run(scenario({ args: [part, 'wrong'] }, {}))).toBe(1);
    expect(await run(scenario({ args: [part, 'right'] }, {}))).toBe(0);
    expect(await run(scenario({ args: [part, 'wrong'] }, { machine: 'mild' }))).toBe(0);
  });

  test('a power cut keeps a submitted write only if it was synced', async () => {
    const faults = [{ at: '100ms', crash: 'node', for: '1ms' }];
    const runs = async (version: string) => {
      const file = scenario({ args: ['aio', version] }, { faults });
      return (await cli(['run', file, '--seed=1', '--runs=10', '-j', '1'])).code;
    };
    expect([await runs('wrong'), await runs('right')]).toEqual([1, 0]);
  });

  test('a call that never comes is inconclusive, and a stall needs a length', async () => {
    const withFailpoint = (file: string, effect: string) => {
      const faults = [{ at: '1s', failpoint: { nodes: 'node', before: 'write', file, effect } }];
      return run(scenario({ args: ['unchecked', 'right'] }, { faults }));
    };
    expect(await withFailpoint('/data/log', 'fail')).toBe(0);
    expect(await withFailpoint('/data/lgo', 'fail')).toBe(3);
    expect(await withFailpoint('/data/log', 'stall')).toBe(2);
  });
});
