/** Runs each code's example. test/pipeline/table/reasons.test.ts checks that none lacks one. */
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { expectCode } from './example.ts';
import { examples } from './examples/index.ts';

const root = temporaryFolder();

slow.each(Object.entries(examples))('a user gets %s', async (code, example) => {
  await expectCode(code, example, root);
});
