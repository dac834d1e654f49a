/** Runs each code's example. test/pipeline/table/reasons.test.ts checks that none lacks one. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CODES, rowOf } from '../../sim/reasons/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { expectCode } from './example.ts';
import { examples } from './examples/index.ts';

const root = temporaryFolder();

slow.each(Object.entries(examples))('a user gets %s', async (code, example) => {
  await expectCode(code, example, root);
});

test('exactly the codes that 0.7.0 lacks have `since`', () => {
  const types = readFileSync(new URL('../released/e6be4aa7/types.json', import.meta.url), 'utf8');
  const newer = CODES.filter((code) => !types.includes(JSON.stringify(`"${code}"`)));
  expect(CODES.filter((code) => rowOf(code).since !== undefined)).toEqual(newer);
});
