/** An accepted anomaly of a history hides no other. Every run has seed 1. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { acceptText } from '../../sim/report/index.ts';
import { writeYaml } from '../../sim/scenario/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { command } from '../pipeline/table/results.ts';
import { plainStyle } from '../../sim/support/io/index.ts';

const folder = temporaryFolder();
const invariant = 'workload/register';

/** It misses the first read of a value, and forgets all at a restart. */
const STORE = `import { createServer } from 'node:http';
  const values = {};
  let reads = 0;
  createServer(({ url }, response) => {
    const [, key, value] = url.split('/');
    if (value) values[key] = Number(value);
    const isMissed = !value && key in values && reads++ === 0;
    response.end(JSON.stringify(isMissed ? null : (values[key] ?? null)));
  }).listen(8080);`;

const ADAPTER = `export default (host) => {
    const call = async (path) => (await fetch('http://' + host + ':8080/' + path)).json();
    return { read: ({ key }) => call(key), write: ({ key, value }) => call(key + '/' + value) };
  };`;

const WRITE = { type: 'write', value: 1 };
const READ = { type: 'read' };
const KILL = { at: '500ms', kill: 'db', for: '100ms' };

function run(known: readonly object[], bodies = [WRITE, READ, READ], faults: object[] = [KILL]) {
  const path = join(folder, 'store.yaml');
  writeFileSync(join(folder, 'store.mjs'), STORE);
  writeFileSync(join(folder, 'adapter.mjs'), ADAPTER);
  const requests = bodies.map((body, index) => ({
    at: `${index + 1}00ms`,
    client: 1,
    body: { ...body, key: 0 },
  }));
  const scenario = {
    programs: { db: { run: './store.mjs' } },
    workload: { kind: 'register', adapter: './adapter.mjs', cas: false, requests },
    faults,
    duration: '1s',
    known,
    strict: false,
  };
  writeFileSync(path, writeYaml(scenario));
  return command(['run', path, '--seed', '1']);
}

const STALE = { invariant, key: 'stale read' };
const LOST = { invariant, key: 'lost write' };

slow.each([
  [[], ['stale read']],
  [[STALE], ['lost write']],
  [[LOST], ['stale read']],
  [[STALE, { ...LOST, faults: ['partition'] }], ['lost write']],
  [[{ ...STALE, faults: ['kill'] }, LOST], ['stale read']],
  [[STALE, { ...LOST, faults: ['kill'] }], []],
  [[{ invariant, message: 'Stale read' }], ['lost write']],
])('with the entries %j, a run fails with %j', async (known, keys) => {
  const { failures, outcome } = await run(known);
  expect(failures.map(({ key }) => key)).toEqual(keys);
  expect(outcome === 'passed').toBe(keys.length === 0);
});

async function warningsOf(...given: Parameters<typeof run>): Promise<string> {
  const { outcome, warnings = [] } = await run(...given);
  expect(outcome).toBe('passed');
  return warnings.map(({ message }) => message).join('\n');
}

slow('the warning of an entry says what else it may have accepted', async () => {
  const overwritten = [WRITE, READ, { ...WRITE, value: 2 }];
  expect(await warningsOf([STALE], overwritten, [])).toContain('in 1 it may be "lost write"');
  expect(await warningsOf([STALE], [WRITE, READ, READ], [])).not.toContain('may be');
  const pause = { at: '400ms', pause: 'db', for: '10ms' };
  const known = [STALE, { ...LOST, faults: ['pause'] }];
  expect(await warningsOf(known, [WRITE, READ, READ], [pause, KILL])).toMatch(
    /1 run; in 1 the unlisted fault kill may be the cause$/m,
  );
});

slow('the name of a check is the key of no anomaly', async () => {
  expect(await run([{ invariant, key: 'order' }])).toMatchObject({ outcome: 'failed' });
});

test.each([
  [invariant, 'no valid order', false],
  ['servers/no-crash', 'db: was killed by SIGABRT', false],
  ['programs/no-crash', 'db: exited with code 1: the disk is full', true],
  [invariant, 'lost write', true],
])('is an entry printed for %s (%s)? %s', (id, key, isPrinted) => {
  expect(acceptText([{ invariant: id, key, message: '' }], plainStyle()).includes(key)).toBe(
    isPrinted,
  );
});
