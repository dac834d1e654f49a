/** The codes that only a Linux executable gives. test/reasons has the others. */
import { describe, test } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { expectCode } from '../reasons/example.ts';
import { ofExecutables } from '../reasons/examples/executables.ts';
import { isSkipped, missingC } from './languages/nodes.ts';

const root = temporaryFolder();

describe.skipIf(isSkipped('codes of executables', missingC))('with an executable', () => {
  test.each(Object.entries(ofExecutables))('a user gets %s', async (code, example) => {
    await expectCode(code, example, root);
  });
});
