/** Environment variables and arguments are strings, even where YAML parses a number. */
import { isAlias, isCollection, isMap, isPair, isScalar, Scalar, type Document } from 'yaml';

/** Keeps `1.10`, `01234` and `True` in a program's `env` and `args` exactly as typed. */
export function keepAsTyped(document: Document): void {
  const resolved = (node: unknown) => (isAlias(node) ? node.resolve(document) : node);
  const programs = resolved(document.get('programs', true));
  const written = isMap(programs) ? programs.items.map(({ value }) => resolved(value)) : [];
  for (const program of [...written, resolved(document.get('program', true))].filter(isMap)) {
    for (const key of ['env', 'args']) {
      const words = resolved(program.get(key, true));
      if (!isCollection(words)) continue;
      words.items.forEach((item, index, items) => {
        const text = typedText(resolved(isPair(item) ? item.value : item));
        if (text === null) return;
        if (isPair(item)) item.value = text;
        else items[index] = text;
      });
    }
  }
}

/** Returns null if YAML parsing preserves the text anyway. */
function typedText(node: unknown): Scalar | null {
  if (!isScalar(node)) return null;
  const { value, source } = node;
  if (typeof value !== 'number' && typeof value !== 'boolean') return null;
  if (source === undefined || source === String(value)) return null;
  return Object.assign(node.clone() as Scalar, { value: source, type: Scalar.QUOTE_SINGLE });
}
