/** The entry of `known` that would accept a failure, for the user to copy. */
import { failureKey, type Violation } from '../engine/index.ts';
import { isWideEntry } from '../scenario/index.ts';
import { noteText, type Style } from '../support/io/index.ts';
import { printable } from './story-text.ts';

type Failure = Pick<Violation, 'invariant' | 'message' | 'key' | 'lacksHandler'>;

const TOO_WIDE =
  'A failure without a named cause gets no entry for `known`, because its key would accept ' +
  'others too.';

/** Valid both in a scenario and in the options of a test. Null if it would accept too much. */
export function knownEntryText(failure: Failure): string | null {
  const { invariant } = failure;
  const key = failureKey(failure);
  if (isWideEntry({ invariant, key })) return null;
  const fields = `invariant: ${JSON.stringify(invariant)}, key: ${JSON.stringify(key)}`;
  return printable(`{ ${fields}${failure.lacksHandler ? ', continue: true' : ''} }`);
}

/** Empty without a failure. */
export function acceptText(failures: readonly Failure[], style: Style): string {
  const texts = new Set(failures.map(knownEntryText));
  const entries = [...texts].filter((text) => text !== null);
  const notice = texts.has(null) ? noteText(TOO_WIDE, style) : '';
  if (entries.length === 0) return notice;
  const lines = entries.map((entry) => `    - ${entry}\n`).join('');
  const which = entries.length === 1 ? 'this' : 'these';
  const advice = `To let the test pass until a fix, add ${which} to its list \`known\``;
  return `  ${advice}:\n${lines}${notice}`;
}
