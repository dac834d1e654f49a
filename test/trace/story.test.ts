/** The story of a violation is saved in its trace. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { rememberSecrets } from '../../sim/support/io/index.ts';
import { diffTraces, readTrace, writeTrace, type Trace } from '../../sim/trace/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();
const path = join(folder, 'run.msgpack');
const saved = () => readTrace(readFileSync(path)).trace as Trace;

test('explain needs only the trace, shows no secret, and reports a missing story', async () => {
  const [program, scenario] = [join(folder, 'app.mjs'), join(folder, 'app.yaml')];
  const secret = 'kq83hd72Lx9a0s';
  rememberSecrets([secret]);
  writeFileSync(program, `setTimeout(() => { throw new Error('bad key ${secret}'); }, 5);`);
  writeFileSync(scenario, '{ name: app, programs: { app: { run: ./app.mjs } }, seed: 1 }');
  await cli(['run', scenario, '--out', path]);
  const page = join(folder, 'run.html');
  const report = readFileSync(page);
  rmSync(page);
  rmSync(program);
  const explained = () => cli(['explain', path, '--json']);
  expect(JSON.parse((await explained()).out).story.join()).toContain('bad key');
  const trace = saved();
  expect(JSON.stringify(trace.footer?.story)).not.toContain(secret);

  const older = { ...trace, footer: trace.footer && { ...trace.footer, story: undefined } };
  expect(diffTraces(trace, older).what).toBeNull();
  writeFileSync(path, writeTrace(older));
  const { out, err } = await explained();
  expect(JSON.parse(out).story).toBeNull();
  expect(err).toContain('this trace has no story');
  writeFileSync(page, report);
  expect(JSON.parse((await explained()).out).story.join()).toContain('bad key');
  const other = join(folder, 'other.msgpack');
  await cli(['scenarios/lessons/quorum-of-half.yaml', '--out', other]);
  writeFileSync(page, readFileSync(join(folder, 'other.html')));
  expect(JSON.parse((await explained()).out).story).toBeNull();
});
