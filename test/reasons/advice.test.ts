/** No reason or warning advises what its test already has, or blames what the test lacks. */
import { expect, test } from 'vitest';
import { CODES, fullTemplate, rowOf, type Code } from '../../sim/reasons/index.ts';
import type { Conditional } from '../../sim/reasons/row.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { gapsOf } from '../pipeline/table/results.ts';
import { advice, casesOf } from './advice/index.ts';
import { expectCode, verdictOf } from './example.ts';

const root = temporaryFolder();

/** Advice of these kinds has been given to tests that it did not fit. */
const ABOUT_A_SETTING =
  /\badd\b|\bobserve `|raise the duration|more runs|the faults|fewer clients|`skip`/;

function conditionalsOf(code: Code): Conditional[] {
  const row = rowOf(code);
  const parts = 'message' in row ? [...row.message, ...(row.remedies ?? [])] : [];
  return parts.filter((part) => typeof part !== 'string');
}

test('every code has a row (else add one in test/reasons/advice)', () => {
  expect(Object.keys(advice).toSorted()).toEqual(CODES);
});

test('a code whose advice names a setting has cases', () => {
  const needsCases = (code: Code): boolean => {
    const row = rowOf(code);
    const text = 'message' in row ? fullTemplate(row) : row.meaning[1];
    return conditionalsOf(code).length > 0 || ABOUT_A_SETTING.test(text);
  };
  expect(CODES.filter((code) => needsCases(code) && casesOf(code).length === 0)).toEqual([]);
});

test('some case omits each conditional part, and some case says each replacement', () => {
  const wanted = new Set<string>();
  const shown = new Set<string>();
  const note = (text: string, pieces: readonly string[]): void => {
    wanted.add(text);
    if (pieces.some((piece) => text.includes(piece))) shown.add(text);
  };
  for (const code of CODES) {
    const omitted = casesOf(code).flatMap(({ omits = [] }) => omits);
    const said = casesOf(code).flatMap(({ says = [] }) => says);
    for (const { text, instead = {} } of conditionalsOf(code)) {
      note(text, omitted);
      for (const replacement of Object.values(instead)) note(replacement, said);
    }
  }
  expect([...wanted].filter((text) => !shown.has(text))).toEqual([]);
});

const cases = CODES.flatMap((code) => casesOf(code).map((one) => [code, one.when, one] as const));

slow.each(cases)('%s, %s', async (code, _, { example, says = [], omits = [], isGone }) => {
  if (isGone) {
    const codes = gapsOf(await verdictOf(example, root)).map((one) => one.code);
    expect(codes).not.toContain(code);
    return;
  }
  const message = await expectCode(code, example, root);
  for (const piece of says) expect(message).toContain(piece);
  for (const piece of omits) expect(message).not.toContain(piece);
});
