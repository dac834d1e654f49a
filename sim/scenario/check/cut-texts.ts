/** Without quotes, `Vote #2 arrives` is `Vote`, and a known `order #12` accepts every order. */
import { isPair, isScalar, LineCounter, parseDocument, visit } from 'yaml';
import { printable } from '../../support/values/index.ts';

/** A comment that is meant as one mostly has a space after its `#`. */
const CUT = /^ #\S/;
/** In a lesson or a known failure, a wider gap may be a slip of typing too. */
const CUT_AFTER_GAP = /^[ \t]+#\S/;
/** Here a number, such as the choice `1 #votes`, is a text too. */
const OF_TEXTS = /(?:^|\.)(?:lesson|known)(?:\.|$)/;

/** A warning for each text of which YAML seems to drop a part. The YAML must be valid. */
export function cutTextWarnings(yaml: string, file: string): string[] {
  if (!/\s[#&!]/.test(yaml)) return [];
  const lineCounter = new LineCounter();
  const warnings: string[] = [];
  visit(parseDocument(yaml, { lineCounter, uniqueKeys: false }), {
    Scalar(_role, { type, range, value, anchor, tag, source = '' }, path) {
      if (type !== 'PLAIN' || !range) return;
      const keys = path.filter(isPair).map(({ key }) => (isScalar(key) ? key.source : ''));
      const isOfTexts = OF_TEXTS.test(keys.join('.'));
      const warn = (cause: string): void => {
        const place = `${file}:${lineCounter.linePos(range[1]).line}`;
        const text = printable(source);
        warnings.push(`${place}: ${cause}, so this text is only "${text}"; put it between quotes`);
      };
      const rest = yaml.slice(range[1], range[2]);
      if (isOfTexts ? CUT_AFTER_GAP.test(rest) : typeof value === 'string' && CUT.test(rest)) {
        warn('# begins a comment');
      } else if (anchor !== undefined && isOfTexts && !yaml.includes(`*${anchor}`)) {
        warn('& begins an anchor');
      } else if (tag === '!') {
        warn('! begins a tag');
      }
    },
  });
  return warnings;
}
