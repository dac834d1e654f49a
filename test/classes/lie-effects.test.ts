/** A pass says what its lies have reached, and warns of what right code may do too. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { classProject } from './project.ts';
import { ALWAYS_LYING, BAD_SEAL, claiming, VERIFIES, withLie } from './signer.ts';

const { run } = classProject();
const STRICT = { ...ALWAYS_LYING, strict: true };

slow('a pass counts the lies that changed a node, and those that were verified', async () => {
  const { code, text } = await run(claiming('signature', VERIFIES), STRICT, ['-v']);
  expect(code, text).toBe(0);
  expect(text).toMatch(/[01] of (\d{3}) delivered lies changed a correct node, \1 had a verified/);
});

slow.each([
  ['JSON.stringify(signature)', 'host.verify(JSON.parse(seal), number)', 'not as text or bytes'],
  ['signature', 'true', 'may not call host.verify'],
])('with the seal %s and the check %s, a test is inconclusive', async (seal, check, cause) => {
  const { code, text } = await run(claiming(seal, check), ALWAYS_LYING);
  expect(code, text).toBe(3);
  expect(text.replaceAll(/\s+/g, ' ')).toContain(cause);
});

slow('an exception after a malformed lie only warns, and shows the line', async () => {
  const source = claiming('signature', 'true');
  const { code, text } = await run(source, withLie({}, { lacks: 'note' }));
  expect(code, text).toBe(0);
  expect(text).toMatch(/after the Claim of n1 without note, n2 threw on Claim.*node\d+\.js:12/);
  expect((await run(source, withLie({}, {}))).code).not.toBe(0);
});

slow('a class that takes spoiled evidence for the truth gets a warning with the line', async () => {
  const spoiled = withLie(BAD_SEAL, { spoils: 'seal' });
  const { code, text } = await run(claiming('signature', 'true'), spoiled);
  expect(code, text).toBe(0);
  expect(text).toMatch(/n2 reacts to the Claim of n1 as to the true one.*node\d+\.js:13/);
  expect((await run(claiming('signature', VERIFIES), spoiled)).text).not.toContain('spoiled');
});
