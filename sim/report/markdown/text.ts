/** Puts a user's text into a file that is shared: masked, bounded, and never read as Markdown. */
import { maskSecrets, number } from '../../support/io/index.ts';
import { printable } from '../story-text.ts';
import { Ends, withoutColours } from '../story/index.ts';

const LONGEST_LINE = 1000;

/** A colour may split a secret, and a secret may hold a control character, so it masks twice. */
export function shareable(text: string): string {
  return maskSecrets(printable(withoutColours(maskSecrets(text))));
}

/** If the lines have more than `room` characters, their middle is left out. */
export function abridged(lines: Iterable<string>, room: number): string[] {
  const ends = new Ends<string>(room / 2, (line) => line.length + 1);
  const longest = Math.min(LONGEST_LINE, Math.floor(room / 4));
  for (const line of lines) ends.add(line.length > longest ? `${line.slice(0, longest)}…` : line);
  const gap = ends.omitted === 0 ? [] : [`… ${number(ends.omitted)} more`];
  return [...ends.first, ...gap, ...ends.last];
}

/** A code block of about `room` characters at most. Empty if the text is. */
export function codeBlock(text: string, room: number, language = 'text'): string {
  if (text.trim() === '') return '';
  const body = abridged(shareable(text).trimEnd().split('\n'), room).join('\n');
  const fence = backticksAround(body, 3);
  return `${fence}${language}\n${body}\n${fence}`;
}

export function codeSpan(text: string): string {
  const body = shareable(text).replaceAll('\n', ' ').slice(0, LONGEST_LINE);
  const fence = backticksAround(body, 1);
  return fence.length === 1 ? `\`${body}\`` : `${fence} ${body} ${fence}`;
}

function backticksAround(text: string, least: number): string {
  const runs: readonly string[] = text.match(/`+/g) ?? [];
  return '`'.repeat(runs.reduce((most, { length }) => Math.max(most, length + 1), least));
}

/** Empty if it has no content. */
export function section(title: string, ...parts: readonly string[]): string {
  const content = paragraphs(parts);
  return content === '' ? '' : `## ${title}\n\n${content}`;
}

/** A block that the reader opens with a click. */
export function folded(summary: string, block: string): string {
  return block === '' ? '' : `<details><summary>${summary}</summary>\n\n${block}\n\n</details>`;
}

export function paragraphs(parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join('\n\n');
}
