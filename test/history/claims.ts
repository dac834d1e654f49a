/** Verifies the sentences of a counterexample against the history. */
import type { History, Operation } from '../../sim/history/operation.ts';
import type { MicroOperation } from '../../sim/history/vocabulary.ts';

type Claim = (first: Operation, second: Operation, key: string) => boolean;

const steps = ({ input, output }: Operation): readonly MicroOperation[] =>
  (output ?? (input as { readonly ops: unknown }).ops) as readonly MicroOperation[];

const written = (operation: Operation, key: string): readonly string[] =>
  steps(operation).flatMap(([f, k, value]) =>
    f !== 'r' && k === key ? [JSON.stringify(value)] : [],
  );

/** What each read of the key returned; a register is a list of one. */
const readings = (operation: Operation, key: string): readonly (readonly string[])[] =>
  steps(operation).flatMap(([f, k, value]) => {
    if (f !== 'r' || k !== key) return [];
    return [
      (Array.isArray(value) ? (value as unknown[]) : [value]).map((one) => JSON.stringify(one)),
    ];
  });

const sees: Claim = (reader, writer, key) =>
  readings(reader, key).some((list) => written(writer, key).some((value) => list.includes(value)));

const misses: Claim = (reader, writer, key) =>
  readings(reader, key).some((list) => written(writer, key).some((value) => !list.includes(value)));

const precedes: Claim = (first, second) =>
  first.completedAt !== null && first.completedAt < second.invokedAt;

/** Sentences about two operations, each written as `#`, and the fact that they claim. */
const claims: readonly (readonly [RegExp, Claim])[] = [
  [/^# completed before # was invoked\.$/, precedes],
  [/# comes before #: it completed before the other was invoked/, precedes],
  [
    /# comes before #: the same client did it first/,
    (first, second) => first.client === second.client && first.invokedAt <= second.invokedAt,
  ],
  [
    /# comes before #: the second read from (\S+) what the first appended/,
    (first, second, key) => sees(second, first, key),
  ],
  [
    /# comes before #: the second read (\S+) as the first had written it/,
    (first, second, key) => sees(second, first, key),
  ],
  [/# comes before #: the first did not see what the second appended to ([^\s.;]+)/, misses],
  [/# comes before #: the first read (\S+) as it was before the second wrote it/, misses],
  [
    /# comes before #: it did not see the other's append to ([^\s,]+), and appended too/,
    (first, second, key) => misses(first, second, key) && written(first, key).length > 0,
  ],
];

/** The forms that no sentence has had so far. A reworded sentence would go unchecked. */
export const unusedForms = new Set(claims.map(([form]) => form));

/**
 * The sentences that name an operation that the history lacks, or make a false claim about two.
 * `nameOf` formats an operation as an explanation does.
 */
export function falseClaims(
  because: readonly string[],
  history: History,
  nameOf: (operation: Operation) => string,
): string[] {
  const byName = new Map<string, Operation[]>();
  for (const operation of history) {
    const name = nameOf(operation);
    byName.set(name, [...(byName.get(name) ?? []), operation]);
  }
  const names = [...byName.keys()].sort((a, b) => b.length - a.length);
  return because.filter((sentence) => {
    const { pattern, mentioned } = abstract(sentence, names);
    if (/\bc\d+'s /.test(pattern)) return true;
    return pattern.split('; ').some((part) => {
      const before = pattern.slice(0, pattern.indexOf(part)).split('#').length - 1;
      return claims.some(([form, holds]) => {
        const match = form.exec(part);
        if (match === null) return false;
        unusedForms.delete(form);
        const skipped = part.slice(0, match.index).split('#').length - 1;
        const [first = [], second = []] = mentioned
          .slice(before + skipped)
          .map((name) => byName.get(name) ?? []);
        return !first.some((a) => second.some((b) => holds(a, b, match[1] ?? '')));
      });
    });
  });
}

/** The sentence with `#` for each operation it names, and those names in turn. */
function abstract(
  sentence: string,
  names: readonly string[],
): { readonly pattern: string; readonly mentioned: readonly string[] } {
  const mentioned: string[] = [];
  let pattern = '';
  for (let at = 0; at < sentence.length;) {
    const name = names.find((one) => sentence.startsWith(one, at));
    if (name === undefined) {
      pattern += sentence[at];
      at += 1;
    } else {
      mentioned.push(name);
      pattern += '#';
      at += name.length;
    }
  }
  return { pattern, mentioned };
}
