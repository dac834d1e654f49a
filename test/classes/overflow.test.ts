/** A stack overflow in `submit` is a violation. Up to 0.13.0 the run went on. */
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { inFolder } from '../pipeline/table/results.ts';

const folder = temporaryFolder();

const NODE = `const recurse = () => recurse();
export default () => {
  const state = { isLate: false };
  setTimeout(() => (state.isLate = true), 20);
  return { receive() {}, submit: () => recurse(), observe: () => state };
};
export const invariants = { 'in time': (nodes) => nodes.every(({ isLate }) => !isLate) };
`;

slow('a trace of 0.13.0 replays past it, and its retest stops there (seed 1)', async () => {
  writeFileSync(join(folder, 'node.mjs'), NODE);
  copyFileSync(new URL('overflow-0.13.0.msgpack', import.meta.url), join(folder, 'old.msgpack'));
  const replayed = async (...flags: string[]) => {
    const { out } = await inFolder(folder, () => cli(['replay', 'old.msgpack', ...flags]));
    return out;
  };
  expect(JSON.parse(await replayed('--json'))).toMatchObject({
    outcome: 'same',
    violation: { invariant: 'nodes/in-time' },
  });
  expect(await replayed('--lenient')).toContain('protocol/handlers-do-not-throw');
});
