/** Output files are written atomically, never overwrite inputs, and can be used from any folder. */
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder, tinyScenario } from './harness.ts';
import { slow } from '../helpers/slow.ts';
import { needsLinux, needsSymlinks } from '../helpers/needs.ts';
import { withSlashes } from '../helpers/paths.ts';

const folder = temporaryFolder();

function file(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

const tiny = file('tiny.yaml', tinyScenario('', '1s'));
const violating = file(
  'violating.yaml',
  tinyScenario('mutants: [quorum-half]\nseed: 1\nexpect: holds\n'),
);

test('an invalid command leaves existing files intact, and reports all problems', async () => {
  const [old, twice] = [file('old.msgpack', 'precious'), join(folder, 'twice')];
  const report = join(folder, 'tiny.yaml', 'report.xml');
  const { code, err } = await cli([
    'run',
    tiny,
    '--out',
    old,
    '--log',
    twice,
    '--metrics',
    twice,
    '--junit',
    report,
  ]);
  expect(code).toBe(2);
  expect(err).toContain(`cannot write ${twice}: two outputs have this path`);
  expect(err).toContain(`cannot write ${old}: it is not a file that Schism has written`);
  expect(err).toContain(`cannot write ${report}: a part of the path is a file`);
  expect(readFileSync(old, 'utf8')).toBe('precious');
});

test('a search and a shrink do not overwrite their inputs', async () => {
  const kept = join(folder, 'kept');
  await cli(['search', violating, '--out', kept]);
  const text = readFileSync(violating, 'utf8');
  const onto = (path: string) => path.replace(/\.\w+$/, '');
  for (const [command, path] of [
    ['search', violating],
    ['shrink', `${kept}.msgpack`],
  ] as const) {
    const { code, err } = await cli([command, path, '--out', onto(path)]);
    expect(err).toBe(`cannot write ${path}: the command reads it; name another file\n`);
    expect(code).toBe(2);
  }
  expect(readFileSync(violating, 'utf8')).toBe(text);
});

test('a search prints its finding even if the disk is full', async () => {
  needsLinux();
  symlinkSync('/dev/full', join(folder, 'full.msgpack'));
  const { code, out, err } = await cli(['search', violating, '--out', join(folder, 'full')]);
  expect(err).toContain('full.msgpack: no space is left on the device');
  expect(out).toContain('✗ raft/election-safety: ');
  expect(code).toBe(1);
});

slow("a run of a user's protocol replays from another folder", async () => {
  for (const name of ['scenarios', 'results']) mkdirSync(join(folder, name));
  file('lock.ts', `export * from '${withSlashes(process.cwd())}/test/examples/lock.ts';\n`);
  const own = 'name: a lock with a lease\nprotocol: ../lock.ts\ncluster_config: { nodes: 3 }\n';
  const scenario = file('scenarios/lock.yaml', `${own}options: { lease: true }\nseed: 1\n`);
  const results = join(folder, 'results', 'deeper/');
  await cli(['run', scenario, '--out', results]);
  expect((await cli(['replay', join(results, 'lock-1.msgpack')])).code).toBe(0);
  await cli(['search', scenario, '--out', join(results, 'found')]);
  expect((await cli(['replay', join(results, 'found.msgpack')])).code).toBe(0);
  expect((await cli(['run', join(results, 'found.yaml'), '--no-trace'])).code).toBe(0);
  expect(readdirSync(results).filter((name) => name.endsWith('.new'))).toEqual([]);
});

test('a broken symlink is not suggested as its own correction', async () => {
  needsSymlinks();
  symlinkSync('nowhere', join(folder, 'link.yaml'));
  const { err } = await cli([join(folder, 'link.yaml')]);
  expect(err).toBe(`cannot read ${join(folder, 'link.yaml')}: it is a broken symbolic link\n`);
});

slow("a symlink's target is replaced only by a complete file", async () => {
  const behind = file('behind.msgpack', '');
  const link = join(folder, 'link.msgpack');
  symlinkSync(behind, link);
  await cli(['search', tiny, '--runs', '5', '--out', link]);
  expect(readFileSync(behind, 'utf8')).toBe('');
  await cli([tiny, '--out', link, '-q']);
  expect((await cli(['replay', behind])).code).toBe(0);
  expect(readlinkSync(link)).toBe(behind);
});
