/** Printed and stored values are exact, and data files do not run code without consent. */
import { readFileSync, writeFileSync, renameSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { longestPause, type Measured } from '../../sim/frontends/advice/simulation/measure.ts';
import { admittedFiles } from '../../sim/cli/campaign/admit.ts';
import type { Manifest } from '../../sim/frontends/campaign/index.ts';
import { pathInRepository } from '../../sim/cli/campaign/history.ts';
import { queueAddress } from '../../sim/cli/campaign/settings.ts';
import { catalogue, outsideProject } from '../../sim/load/registry/index.ts';
import { junitText } from '../../sim/report/index.ts';
import { editScenario, loadScenario, programsIn } from '../../sim/scenario/index.ts';
import { valueText } from '../../sim/trace/index.ts';
import { exactJson } from '../../sim/engine/index.ts';
import { slow } from '../helpers/slow.ts';

import { cli, temporaryFolder, tinyScenario } from './harness.ts';

const folder = temporaryFolder();

function written(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

test('env and args arrive as typed, also after the text was edited', () => {
  const text = `programs:
  app:
    run: ./a.mjs
    env: { V: &v 1.10, ID: 1234567890123456789, N: 7 }
    args: [01234, True, *v]`;
  for (const one of [text, editScenario(text, [{ path: ['seed'], value: 1 }])]) {
    expect(programsIn(one)?.programs['app']).toMatchObject({
      env: { V: '1.10', ID: '1234567890123456789', N: '7' },
      args: ['01234', 'True', '1.10'],
    });
  }
});

test('Infinity and NaN are not shown as null', () => {
  const text = valueText({ a: [Infinity, null, 'null'], b: NaN, c: undefined });
  expect(text).toBe('{"a":[Infinity,null,"null"],"b":NaN}');
  expect(exactJson({ a: [-Infinity, null], b: NaN })).toBe('{"a":["-Infinity",null],"b":"NaN"}');
});

test('JUnit has no bare end of a CDATA section', () => {
  const one = { file: 'a', name: 'a', seconds: 0, kind: 'failure', lines: ['a[b[i]]>c'] } as const;
  expect(junitText([one])).toContain('>a[b[i]]&gt;c</failure>');
});

test('SARIF paths start at the root of the repository', () => {
  expect(pathInRepository(resolve('scenarios/a.yaml'))).toBe('scenarios/a.yaml');
});

test('a scenario without a name has that of its file', () => {
  const text = tinyScenario().replace(/^name.*\n/, '');
  const loaded = loadScenario(text, { file: 'some/lost-vote.yaml', catalogue });
  expect(loaded).toMatchObject({ scenario: { name: 'lost-vote' } });
});

test('check tests the readable files, and names a failed transaction that appended', async () => {
  const append = `{:process 0, :type :invoke, :f :txn, :value [[:append :x 7]]}
{:process 0, :type :fail, :f :txn, :value [[:append :x 7]]}\n`;
  const read = `{:process 1, :type :invoke, :f :txn, :value [[:r :x nil]]}
{:process 1, :type :ok, :f :txn, :value [[:r :x [7]]]}\n`;
  for (const text of [append + read, read + append]) {
    const file = written('failed.edn', text);
    const { code, out, err } = await cli(['check', join(folder, 'missing.edn'), file]);
    expect(code).toBe(2);
    expect(err).toContain('missing.edn');
    expect(out).toMatch(/append\W+x\W+7/);
    expect(out).not.toContain('no one');
  }
});

test('an answer that was in flight does not end a failover', () => {
  const served = [
    { invokedMs: 0, answeredMs: 90 },
    { invokedMs: 90, answeredMs: 190 },
    { invokedMs: 190, answeredMs: 400 },
  ];
  expect(longestPause({ served, endMs: 400 } as unknown as Measured, 100, 400)).toBe(310);
});

slow(
  'the log has the first start; a trace runs code outside only when allowed',
  async () => {
    written('app.mjs', "console.log('first words'); setInterval(() => {}, 100);");
    const scenario = written('s.yaml', 'program: ./app.mjs\nduration: 1s\nseed: 1\n');
    const [trace, log] = [join(folder, 't.msgpack'), join(folder, 'log.jsonl')];
    await cli(['run', scenario, '--out', trace, '--log', log]);
    expect(readFileSync(log, 'utf8')).toContain('first words');
    expect((await cli(['replay', trace], { isWary: true })).code).toBe(0);
    // Now the trace names a file that the user has never chosen to run.
    renameSync(join(folder, 'app.mjs'), join(folder, 'other.mjs'));
    symlinkSync('other.mjs', join(folder, 'app.mjs'));
    for (const command of ['replay', 'shrink', 'trace refresh', 'trace export -f vitest']) {
      const { code, err } = await cli([...command.split(' '), trace], { isWary: true });
      expect(code).toBe(2);
      expect(err).toMatch(/outside this project: .*app\.mjs\n.*--allow-outside/);
    }
    const { code, err } = await cli(['replay', trace, '--allow-outside'], { isWary: true });
    expect(code).toBe(0);
    expect(err).toMatch(/^loading .*app\.mjs/);
  },
  30_000,
);

test('a worker refuses a campaign with files outside its project', async () => {
  const file = written('queued.yaml', 'protocol: ./mine.mjs');
  const manifest = { id: 'c', targets: [{ file }] } as unknown as Manifest;
  await expect(admittedFiles(manifest, false)).rejects.toThrow('outside this project');
  expect(await admittedFiles(manifest, true)).toEqual([join(folder, 'mine.mjs')]);
  const withBin = { ...manifest, targets: [], bin: ['etcd'] };
  await expect(admittedFiles(withBin, false)).rejects.toThrow('names executables with --bin');
  expect(outsideProject([resolve('..odd.mjs'), resolve('../a.mjs')])).toEqual([
    resolve('../a.mjs'),
  ]);
});

test("the queue's password may come from the environment", () => {
  const env = { SCHISM_QUEUE_PASSWORD: 'a@%b' };
  expect(queueAddress('redis://localhost', { env })).toBe('redis://:a%40%25b@localhost');
  expect(queueAddress('redis://:own@localhost', { env })).toBe('redis://:own@localhost');
});
