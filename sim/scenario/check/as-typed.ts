/** What a program receives and what a lesson says is text, even where YAML parses a number. */
import { isAlias, isCollection, isPair, isScalar, Scalar, visit, type Document } from 'yaml';

/** `*` is every item of a list or a mapping. */
const OF_PROGRAM = [
  'env.*',
  'args.*',
  'vary.*.*',
  'start.env.*',
  'start.args.*',
  'start.files.*',
  'start.init.*.*',
  'start.ready.*.send',
];

/** The places where the schema turns a number or a boolean into text. */
const TEXT_PATHS = [
  ...OF_PROGRAM.flatMap((path) => [`program.${path}`, `programs.*.${path}`]),
  'workload.env.*',
  'workload.args.*',
].map((path) => path.split('.'));

/** The schema takes only text here, so every number and boolean has to become one. */
const OF_LESSON = [
  'title',
  'summary',
  'rule',
  'restore.replace',
  'restore.by',
  'question',
  'hint',
  'choices.*',
  'source.*',
  'beats.*.say',
  'try.*.say',
  'try.*.replace',
  'try.*.by',
  'try.*.shows',
  'challenge.say',
  'challenge.requests.*',
  'challenge.hint',
].map((path) => `lesson.${path}`.split('.'));

/** Keeps `1.10`, `01234` and `True` in those places exactly as typed. */
export function keepAsTyped(document: Document): void {
  copyAliasedNumbers(document);
  const resolved = (node: unknown) => (isAlias(node) ? node.resolve(document) : node);

  for (const path of [...TEXT_PATHS, ...OF_LESSON]) {
    const textOf = OF_LESSON.includes(path) ? quotedAsTyped : typedText;
    // A set, because many aliases may name one collection.
    let parents = new Set<unknown>([document.contents]);
    for (const [depth, step] of path.entries()) {
      const children = new Set<unknown>();
      for (const { items } of [...parents].filter(isCollection)) {
        for (const [index, item] of items.entries()) {
          if (step !== '*' && !hasKey(item, step)) continue;
          const child = resolved(isPair(item) ? item.value : item);
          children.add(child);
          const text = depth === path.length - 1 ? textOf(child) : null;
          if (text === null) continue;
          if (isPair(item)) item.value = text;
          else items[index] = text;
        }
      }
      parents = children;
    }
  }
}

/** An alias must stay a number where one is expected, although its anchor becomes text. */
function copyAliasedNumbers(document: Document): void {
  const anchored = new Map<string, unknown>();
  visit(document, {
    Value(_key, node) {
      if (node.anchor) anchored.set(node.anchor, node);
    },
    Alias(_key, { source, range }) {
      const target = anchored.get(source);
      if (!isScalar(target) || typedText(target) === null) return undefined;
      return Object.assign(target.clone() as Scalar, { anchor: '', range });
    },
  });
}

function hasKey(item: unknown, key: string): boolean {
  return isPair(item) && isScalar(item.key) && item.key.value === key;
}

/** Returns null if YAML parsing preserves the text anyway. */
function typedText(node: unknown): Scalar | null {
  return isScalar(node) && node.source === String(node.value) ? null : quotedAsTyped(node);
}

/** Returns null unless it is a number or a boolean. */
function quotedAsTyped(node: unknown): Scalar | null {
  if (!isScalar(node)) return null;
  const { value, source } = node;
  if (source === undefined || (typeof value !== 'number' && typeof value !== 'boolean'))
    return null;
  return Object.assign(node.clone() as Scalar, { value: source, type: Scalar.QUOTE_SINGLE });
}
