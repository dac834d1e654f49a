/** The entry of `known` that would accept a failure, for the user to copy. */
import { failureKey, type Violation } from '../engine/index.ts';
import { printable } from './story-text.ts';

type Failure = Pick<Violation, 'invariant' | 'message' | 'key'>;

/** The text is valid both in a scenario and in the options of a test. */
export function knownEntryText(failure: Failure): string {
  const invariant = JSON.stringify(failure.invariant);
  return printable(`{ invariant: ${invariant}, key: ${JSON.stringify(failureKey(failure))} }`);
}

/** Empty without a failure. */
export function acceptText(failures: readonly Failure[]): string {
  const entries = [...new Set(failures.map(knownEntryText))];
  if (entries.length === 0) return '';
  const lines = entries.map((entry) => `    - ${entry}\n`).join('');
  const which = entries.length === 1 ? 'it' : 'them';
  return `  To accept ${which} until a fix, add to \`known\`:\n${lines}`;
}
