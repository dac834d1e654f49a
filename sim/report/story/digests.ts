/** Shortens the digests of a story to their beginnings, as far as those tell them apart. */
import type { StoryLine } from '../../trace/index.ts';

/** It has a letter, and is whole or already cut. */
const HEXADECIMAL = /(?<=\b|0x)(?=\d*[a-f])(?:[\da-f]{16,}…|[\da-f]{24,}\b)/;
/** Only its padding tells it from a path, and only what follows that from the name of a field. */
const BASE64 = /(?<![\w+/])[A-Za-z\d+/]{40,}=(?:=|(?![\w"[{]))/;
const DIGEST = new RegExp(`${HEXADECIMAL.source}|${BASE64.source}`, 'g');
const SHORTEST = 6;

export function withShortDigests(lines: readonly StoryLine[]): StoryLine[] {
  const texts = lines.flatMap(({ text, details }) => [text, ...details]);
  const found = texts.flatMap((text) => text.match(DIGEST) ?? []);
  const names = namesOf([...new Set(found.map(withoutDots))]);
  const shortened = (text: string): string =>
    text.replaceAll(DIGEST, (digest) => names.get(withoutDots(digest)) ?? digest);
  return lines.map((line) => ({
    ...line,
    text: shortened(line.text),
    details: line.details.map(shortened),
  }));
}

const withoutDots = (digest: string): string => digest.replace('…', '');

/** A digest that begins another one is taken for its cut form. */
function namesOf(digests: readonly string[]): Map<string, string> {
  const byStart = new Map<string, string[]>();
  for (const digest of digests) {
    const start = digest.slice(0, SHORTEST);
    byStart.set(start, [...(byStart.get(start) ?? []), digest]);
  }
  return new Map(
    digests.map((digest) => {
      const alike = byStart.get(digest.slice(0, SHORTEST)) ?? [];
      const length = Math.max(
        SHORTEST,
        ...alike.map((other) => firstDifference(digest, other) + 1),
      );
      return [digest, length < digest.length ? `${digest.slice(0, length)}…` : digest];
    }),
  );
}

/** -1 if one begins the other. */
function firstDifference(a: string, b: string): number {
  return a.split('').findIndex((letter, i) => i < b.length && letter !== b[i]);
}
