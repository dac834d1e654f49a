/** A stack overflow in `submit` is a bug, and no way to refuse a command. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { run } = classProject();

slow('it violates protocol/handlers-do-not-throw (seed 1)', async () => {
  const source = moduleWith('const recurse = () => recurse();', 'submit: () => recurse()');
  const { code, text } = await run(source, { workload: { clients: 1 } });
  expect([code, text]).toEqual([1, expect.stringContaining('protocol/handlers-do-not-throw')]);
});
