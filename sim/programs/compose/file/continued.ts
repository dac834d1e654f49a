/** Compose's parser lets `[…]`, `{…}` and quoted texts go on without indentation. YAML does not. */
import { CST, Lexer } from 'yaml';

const MOST_LINES = 500;
/** Deeper than any key. Within brackets and quotes, indentation is no part of a value. */
const INDENT = ' '.repeat(80);

/** Indents such lines. Each line keeps its number. */
export function withIndentedContinuations(written: string): string {
  let text = written;
  for (let lines = 0; lines < MOST_LINES; lines++) {
    const at = firstContinuation(text);
    if (at === null || text.slice(0, at).endsWith(INDENT)) break;
    text = text.slice(0, at) + INDENT + text.slice(at);
  }
  return text;
}

const CLOSED = /^(?:"(?:[^"\\]|\\[^])*"|'(?:[^']|'')*')$/;

function firstContinuation(text: string): number | null {
  let [at, isPlain] = [0, false];
  for (const token of new Lexer().lex(text)) {
    if (token === CST.FLOW_END) return at;
    if (token !== CST.DOCUMENT && token !== CST.SCALAR) at += token.length;
    if (!isPlain && /^["']/.test(token) && !CLOSED.test(token)) {
      const gap = text.slice(at).search(/\S/);
      return gap < 0 ? null : at + gap;
    }
    isPlain = token === CST.SCALAR;
  }
  return null;
}
