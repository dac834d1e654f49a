/** The lock of a folder of saved failures. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withFolderLock } from '../../sim/support/io/index.ts';
import { temporaryFolder } from './harness.ts';

test('an inner lock of the same folder does not release the outer one', () => {
  const folder = temporaryFolder();
  const marks = withFolderLock(folder, () => {
    withFolderLock(`${folder}/`, () => {});
    return readdirSync(folder);
  });
  expect(marks).toHaveLength(1);
  expect(readdirSync(folder)).toEqual([]);
});
