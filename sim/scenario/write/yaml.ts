/** Serializes data in the YAML style of scenarios. */
import { Document, stringify, visit } from 'yaml';

/** Fields stay in the order in which they are given; undefined ones are left out. */
export function writeYaml(value: object): string {
  return stringify(value, { lineWidth: 100, aliasDuplicateObjects: false });
}

/** The fields on one line, for a message: `reads: lease, members: [n1, n2]`. */
export function writeInline(fields: object): string {
  const text = stringify(fields, { collectionStyle: 'flow', lineWidth: 0 });
  return text.trim().slice(1, -1).trim().replaceAll('[ ', '[').replaceAll(' ]', ']');
}

const documentOf = (value: unknown) => new Document(value, { aliasDuplicateObjects: false });

/** What a file can hold of a value: a Map becomes a mapping, and undefined fields are left out. */
export function plainCopy(value: unknown): unknown {
  const reviver = (_: unknown, one: unknown) => (typeof one === 'bigint' ? Number(one) : one);
  return documentOf(value).toJS({ reviver });
}

/** In ASCII, because the reader takes some other characters for mistakes of an editor. */
export function writeEscaped(value: unknown): string {
  const [document, other] = [documentOf(value), /[^\n -~]/g];
  visit(document, {
    Scalar(_, node) {
      if (String(node.value).search(other) >= 0) node.type = 'QUOTE_DOUBLE';
    },
  });
  const escaped = (one: string) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return document.toString({ lineWidth: 0 }).replaceAll(other, escaped);
}
