/**
 * Whether the messages of a class may hold signatures that Schism has not seen being made, such as
 * those of cryptography in plain JavaScript. No real attacker could borrow such a message.
 */
import { isObject, type Digest } from '../../engine/index.ts';
import { isSignature } from '../../faults/index.ts';

/** A name, a counter, or a name with a number. A signature has more bits. */
const PLAIN_WORD = /^[a-z]{0,19}(\d*)$/i;
const LARGEST_COUNTER = 1 << 20;

/**
 * False if all that the messages hold is plain words, signatures of the host, and digests that
 * anyone can make of those.
 */
export function mayHoldOwnSignatures(
  messages: readonly unknown[],
  digests: readonly Digest[],
): boolean {
  const words = new Set(messages.flatMap(wordsIn));
  const isPublic = (word: string): boolean => words.has(word) || /^\d+$/.test(word);
  const hashed = digests.map(({ input, output }) => ({ words: wordsIn(input), output }));
  const outputs = ` ${digests.map(({ output }) => output).join(' ')}`;
  const explained = hashed
    .filter((one) => one.words.every((word) => isPublic(word) || outputs.includes(` ${word}`)))
    .map(({ output }) => output)
    .join(' ');
  return [...words].some((word) => !isPlain(word) && !explained.includes(word));
}

function isPlain(word: string): boolean {
  return Number(PLAIN_WORD.exec(word)?.[1] ?? Infinity) < LARGEST_COUNTER;
}

function wordsIn(value: unknown): string[] {
  if (isSignature(value)) return ['signer', 'tag', value.signer];
  if (isObject(value)) return Object.entries(value).flat().flatMap(wordsIn);
  return String(value).match(/[a-z\d]+/gi) ?? [];
}
