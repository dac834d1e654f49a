/** `isWellFormed` decides which lies a class gets, and whether an exception after one is a bug. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { classProject } from './project.ts';
import { claiming, withLie } from './signer.ts';

const { run } = classProject();

/** It throws on a claim whose note is null. */
const CLASS = claiming('signature', 'true');
const NULL_NOTE = withLie({ note: null }, {});

function withParser(body: string): string {
  return `${CLASS} export const isWellFormed = (message) => ${body};`;
}

slow('without it, an exception after a lie is inconclusive', async () => {
  const { code, text } = await run(CLASS, NULL_NOTE);
  expect(code, text).toBe(3);
  expect(text).toContain('export `isWellFormed(message)`');
  expect(text).toContain('after a false Claim of n1, n2 threw');
});

slow('without it, an exception before any lie is reported', async () => {
  const source = CLASS.replace('note.length', 'note.size.length');
  expect((await run(source, { ...NULL_NOTE, schedule: [] })).code).toBe(2);
});

slow.each([
  ['is of another type', NULL_NOTE],
  ['is missing', withLie({}, { lacks: 'note' })],
])('an exception fails the test if it accepts a lie whose field %s', async (_what, lie) => {
  const { code, text } = await run(withParser('true'), lie);
  expect(code, text).toBe(1);
  expect(text).toContain('protocol/handlers-do-not-throw');
});

slow.each([
  ['returns false', "typeof message.note === 'string'"],
  ['throws', 'Buffer.from(message.note).length > 0'],
])('a lie for which it %s is not sent', async (_what, body) => {
  const { text } = await run(withParser(body), NULL_NOTE);
  expect(text).toContain('n2 sets decisions=[0,1]');
  expect(text).not.toContain('threw');
});

slow.each([
  ['message.number > 1', 'returned false for Claim number=1'],
  ['message', 'returned {'],
  ['message.body.size > 0', 'threw TypeError'],
])('it is a mistake if `%s` rejects a true message', async (body, problem) => {
  const { code, text } = await run(withParser(body), NULL_NOTE);
  expect(code, text).toBe(2);
  expect(text.replaceAll(/\s+/g, ' ')).toContain(problem);
});
