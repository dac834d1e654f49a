/** A scenario that is saved in another folder still finds its files. */
import { expect, test } from 'vitest';
import { movedText } from '../../sim/load/registry/user-modules.ts';

const text = (folder: string) =>
  `always: ${folder}/rules.ts
programs:
  redis: { run: redis }
  worker: { run: ${folder}/worker.ts, next: [ ${folder}/worker-2.ts ] }
`;

test('programs, their later versions and their rules are named from the new folder', () => {
  expect(movedText(text('./bank'), 'mine', 'out')).toBe(text('../mine/bank'));
  expect(movedText(text('../mine/bank'), 'out', 'mine')).toBe(text('./bank'));
});

test('a program alone is named from the new folder, and a service keeps its name', () => {
  expect(movedText('program: ./server.ts\n', 'a', '.')).toBe('program: ./a/server.ts\n');
  const service = 'programs: { redis: { run: redis } }\n';
  expect(movedText(service, 'a', '.')).toBe(service);
});
