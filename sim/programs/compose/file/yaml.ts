/** One Compose file as data: anchors resolved, variables substituted, and lines kept for errors. */
import { isAlias, isMap, isScalar, isSeq, parseAllDocuments, visit, type Document } from 'yaml';
import { lineAt, own, shown, type Env, type Findings } from '../findings.ts';
import { withIndentedContinuations } from './continued.ts';
import { substitute } from './substitute.ts';

export type Path = readonly PropertyKey[];

export interface YamlFile {
  /** All scalars but null are strings, as they were typed. */
  readonly data: unknown;
  /** `file:line` of the key at a path, or of the nearest key above it. */
  placeOf(path: Path): string;
  /** `!reset` or `!override`, if the value at the path has such a tag. */
  tagOf(path: Path): string | undefined;
}

function documentsIn(text: string) {
  // Compose accepts several `<<` keys in one mapping, and a comment right after a quote.
  const uniqueKeys = (a: unknown, b: unknown) =>
    isScalar(a) && isScalar(b) && a.value === b.value && a.source !== '<<';
  const options = { merge: true, prettyErrors: false, logLevel: 'error', uniqueKeys } as const;
  const documents: Document[] = parseAllDocuments(text, options);
  const errors = documents
    .flatMap((one) => one.errors)
    .filter(({ code, pos }) => code !== 'MISSING_CHAR' || text[pos[0]] !== '#');
  return { text, documents, errors };
}

/** The documents of a file, which Compose merges like files. None if the text is not YAML. */
export function parseYaml(written: string, file: string, env: Env, found: Findings): YamlFile[] {
  const strict = documentsIn(written);
  const lenient =
    strict.errors.length > 0 ? documentsIn(withIndentedContinuations(written)) : strict;
  const { text, documents, errors } = lenient.errors.length === 0 ? lenient : strict;
  const placeAt = (offset: number) => `${shown(file)}:${lineAt(text, offset)}`;
  for (const { pos, message } of errors) found.problem(placeAt(pos[0]), message);
  if (errors.length > 0) return [];
  return documents.flatMap((document) => dataOf(document, placeAt, env, found) ?? []);
}

function dataOf(
  document: Document,
  placeAt: (offset: number) => string,
  env: Env,
  found: Findings,
): YamlFile | null {
  let hasBadAlias = false;
  visit(document, {
    Alias(_key, node, above) {
      const target = node.resolve(document);
      if (target !== undefined && !above.includes(target)) return;
      const why = target === undefined ? 'has no anchor above it' : 'is inside its own anchor';
      found.problem(placeAt(node.range?.[0] ?? 0), `the alias *${node.source} ${why}`);
      hasBadAlias = true;
    },
    Scalar(key, node) {
      if (key === 'key' || node.value === null) return;
      const written = typeof node.value === 'string' ? node.value : (node.source ?? '');
      node.value = substitute(written, {
        lookUp: (name) => own(env, name),
        problem: (message) => found.problem(placeAt(node.range?.[0] ?? 0), message),
        unset: (name) => found.notes.add(`${name} is not set in .env, so it is empty`),
      });
    },
  });
  if (hasBadAlias) return null;
  try {
    return {
      data: document.toJS({ maxAliasCount: 10_000 }),
      placeOf: (path) => placeAt(follow(document, path).offset),
      tagOf: (path) => (follow(document, path).node as { tag?: string } | undefined)?.tag,
    };
  } catch (error) {
    found.problem(placeAt(0), (error as Error).message);
    return null;
  }
}

function follow(document: Document, path: Path): { node: unknown; offset: number } {
  const child = (given: unknown, step: PropertyKey): [key: unknown, value: unknown] | undefined => {
    const parent = isAlias(given) ? given.resolve(document) : given;
    if (isSeq(parent)) return [parent.items[Number(step)], parent.items[Number(step)]];
    if (!isMap(parent)) return undefined;
    const named = (name: string) =>
      parent.items.filter(({ key }) => isScalar(key) && key.source === name);
    const [pair] = named(String(step));
    if (pair !== undefined) return [pair.key, pair.value];
    const merged = named('<<').flatMap(({ value }) => (isSeq(value) ? value.items : [value]));
    return merged.map((one) => child(one, step)).find((one) => one !== undefined);
  };
  let node: unknown = document.contents;
  let offset = 0;
  for (const step of path) {
    const [key, value] = child(node, step) ?? [];
    offset = (key as { range?: number[] } | undefined)?.range?.[0] ?? offset;
    node = value;
  }
  return { node, offset };
}
