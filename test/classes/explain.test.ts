/** A class keeps most of its state private, and its explanation must not lose those steps. */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { explain, readTrace, type Trace } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { run } = classProject();

slow('an input that changes only a private field leads to the violation', async () => {
  const source = moduleWith(
    "let pings = 0; if (host.id !== 'n1') host.send('n1', { type: 'Ping' });",
    'receive() { assert(++pings < 2); }',
  );
  const trace = readTrace(readFileSync((await run(source)).trace)).trace as Trace;
  const pings = trace.events.filter(({ kind }) => kind === 'message').map(({ index }) => index);
  expect(pings).toHaveLength(2);
  expect(explain(trace)?.chain).toEqual(expect.arrayContaining(pings));
});
