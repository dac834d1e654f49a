/** The story of a run is saved in its trace. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { rememberSecrets } from '../../sim/support/io/index.ts';
import { packageVersion } from '../../sim/support/package/index.ts';
import { diffTraces, readTrace, textHash, writeTrace, type Trace } from '../../sim/trace/index.ts';
import { cli, temporaryFolder, tinyScenario } from '../cli/harness.ts';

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
});

test('a pass stores its story too, and `explain` shows it (seed 1)', async () => {
  await cli(['run', '-', '--seed', '1', '--out', path], { input: tinyScenario('', '1s') });
  expect(JSON.stringify(saved().footer?.story)).toContain('leader');
  expect((await cli(['explain', path])).out).toContain('leader');
});

describe('the trace of another release', () => {
  async function replayed(change: (trace: Trace) => Partial<Trace>, ...flags: string[]) {
    await cli(['scenarios/lessons/quorum-of-half.yaml', '--no-html', '--out', path]);
    const trace = saved();
    const header = { ...trace.header, engine: '0.1.0' };
    writeFileSync(path, writeTrace({ ...trace, header, ...change(trace) }));
    return cli(['replay', path, ...flags]);
  }

  test('is the same run although a state has another field', async () => {
    const { code, out } = await replayed(({ snapshots }) => ({
      snapshots: snapshots.map((one) => ({
        ...one,
        nodes: one.nodes.map((node) => ({ ...node, state: { ...Object(node.state), old: 1 } })),
      })),
    }));
    expect([code, out]).toEqual([0, expect.stringContaining('the same run')]);
  });

  test('gives the recorded run in JSON if an event differs', async () => {
    const { code, out } = await replayed(({ header }) => {
      const text = header.scenario.text.replace(/^mutants:.*/m, '');
      const scenario = { ...header.scenario, text, hash: textHash(text) };
      return { header: { ...header, engine: '0.1.0', scenario } };
    }, '--json');
    expect(code).toBe(4);
    expect(JSON.parse(out)).toMatchObject({
      outcome: 'diverged',
      divergence: { index: expect.any(Number) },
      releases: { recorded: '0.1.0', actual: packageVersion() },
      recorded: { violation: saved().footer?.violation, story: expect.any(Array) },
    });
  });
});
