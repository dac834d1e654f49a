/** Without quotes, `order #12 is missing` is `order`, which accepts far more failures. */
import { isPair, isScalar, LineCounter, parseDocument, visit } from 'yaml';

interface CutMessage {
  readonly line: number;
  /** What YAML reads. */
  readonly text: string;
}

/** A comment that is meant as one mostly has a space after its `#`. */
const CUT = /^ #\S/;
const KNOWN_TEXT = /(?:^|\.)(?:known\.message|known\.key|under_test\.known)$/;

/** The texts of known failures that a comment seems to cut short. */
export function cutMessagesIn(yaml: string): CutMessage[] {
  if (!yaml.includes('known')) return [];
  const lineCounter = new LineCounter();
  const found: CutMessage[] = [];
  visit(parseDocument(yaml, { lineCounter, uniqueKeys: false }), {
    Scalar(_role, { type, range, source = '' }, path) {
      if (type !== 'PLAIN' || !range || !CUT.test(yaml.slice(range[1], range[2]))) return;
      const keys = path.filter(isPair).map(({ key }) => (isScalar(key) ? key.source : ''));
      if (!KNOWN_TEXT.test(keys.join('.'))) return;
      found.push({ line: lineCounter.linePos(range[1]).line, text: source });
    },
  });
  return found;
}
