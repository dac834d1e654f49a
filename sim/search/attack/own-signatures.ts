/**
 * Whether the messages of a class may hold signatures that Schism has not seen being made, such as
 * those of cryptography in plain JavaScript. No real attacker could borrow such a message.
 */
import { isObject, type Digest } from '../../engine/index.ts';
import { isSignature } from '../../faults/index.ts';

/** A name, a counter, or a name with a number. A signature has more bits. */
const PLAIN_WORD = /^[a-z]{0,19}(\d*)$/i;
const LARGEST_COUNTER = 1 << 20;
/** Sixteen small numbers in a row may be the bytes of a signature, and count as one word. */
const BYTES = /\b(?:\d{1,3}[\s,.:;-]+){15,}\d{1,3}\b/g;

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
  const numbers = isObject(value) ? Object.values(value) : [];
  const isList = numbers.length > 0 && numbers.every((one) => typeof one === 'number');
  if (isObject(value) && !isList) return Object.entries(value).flat().flatMap(wordsIn);
  const text = String(isList ? numbers : value).replaceAll(BYTES, inHex);
  return text.match(/[a-z\d]+/gi) ?? [];
}

function inHex(bytes: string): string {
  const digits = bytes.split(/\D+/).map((byte) => Number(byte).toString(16).padStart(2, '0'));
  return digits.join('');
}
