/** Finds characters from word processors and web pages that YAML would treat as letters. */
import { isPair, isScalar, visit, type Document } from 'yaml';

/** Sections in which a sentence may well begin with a quotation. */
const PROSE = new Set<unknown>(['name', 'description', 'lesson']);

const mistakes = [
  [/^[“”„‘’‚«»]/, `expected a straight quote (" or '), found a smart quote`],
  [
    /^[\u00a0\u3000]|(?<=^-|:)[\u00a0\u3000]|[\u00a0\u3000]$/,
    'expected a plain space, found a non-breaking or wide space',
  ],
  [
    /[\u200b\ufeff]/,
    'found an invisible character (a zero-width space or byte-order mark): delete it',
  ],
  [/^[–—−](?=[\s\d])/, 'expected a hyphen (-), found a typographic dash'],
  [/(?<=^\w+)：/, 'expected a colon and a space, found a full-width colon'],
  [/^```/, 'found the fence of a Markdown code block: delete this line'],
  [/^\/[/*]\s/, 'expected a comment to begin with #, also in JSON'],
] as const;

/** Returns the offset of each such character in unquoted keys and values, with a message. */
export function typographyIn(document: Document.Parsed, text: string): [number, string][] {
  const found: [number, string][] = [];
  visit(document, {
    Scalar(role, { type, range }, path) {
      const section = path.find(isPair)?.key;
      const isProse = role !== 'key' && isScalar(section) && PROSE.has(section.value);
      if (type !== 'PLAIN' || !range || isProse) return;
      const written = text.slice(range[0], range[1]);
      for (const [pattern, message] of mistakes) {
        const at = written.search(pattern);
        if (at >= 0) found.push([range[0] + at, message]);
      }
    },
  });
  return found;
}
