/** A file that Schism reads back has `${secret:NAME}` in place of the value of a variable. */
import { UsageError } from './exit.ts';
import { formsOf, partsOf, patternOf, secretMask, secretVariables } from './secrets.ts';

/** The groups are the variable, the part of its value, and the encoding. */
const REFERENCE = /\$\{secret:([^\s/|}]+)(?:\/(\w+))?(?:\|(\w+))?\}/g;
const HIDDEN = /\$\{secret:[^}]*\}|\*\*\*/;

/**
 * Returns a function that replaces secrets with references. A word that is part of one of `names`
 * stays, because the file has those names anyway. So does a secret that no variable has.
 */
export function secretReferrer(
  names: readonly string[],
  isWanted: (variable: string, secret: string) => boolean = () => true,
): (text: string) => string {
  const references = new Map<string, string>();
  for (const [secret, { name, part }] of secretVariables.sources) {
    if (names.some((one) => one.includes(secret)) || !isWanted(name, secret)) continue;
    const source = part === '' ? name : `${name}/${part}`;
    for (const [form, text] of Object.entries(formsOf(secret))) {
      if (text === '' || references.has(text)) continue;
      references.set(text, `\${secret:${source}${form === 'plain' ? '' : `|${form}`}}`);
    }
  }
  if (references.size === 0) return (text) => text;
  const longestFirst = [...references.keys()].toSorted((a, b) => b.length - a.length);
  const anySecret = new RegExp(longestFirst.map(patternOf).join('|'), 'g');
  return (text) => text.replaceAll(anySecret, (found) => references.get(found) ?? found);
}

/** Replaces references with today's values. Throws a `UsageError` if a variable is not set. */
export function resolveSecrets(text: string): string {
  return text.replaceAll(REFERENCE, (_, name: string, part?: string, form?: string) => {
    const value = secretVariables.values.get(name) ?? process.env[name];
    const secret = typeof value === 'string' ? partsOf(value).get(part ?? '') : undefined;
    const forms = new Map(secret === undefined ? [] : Object.entries(formsOf(secret)));
    const resolved = forms.get(form ?? 'plain');
    if (resolved !== undefined) return resolved;
    throw new UsageError(
      `the saved failure needs the variable ${name} from the environment or an env file`,
    );
  });
}

/** For a text that is only compared later, with `matchesHidden`. No secret stays in it. */
export function hideSecrets(text: string, names: readonly string[]): string {
  const isPublic = (secret: string): boolean => names.some((name) => name.includes(secret));
  const mask = secretMask(secretVariables.all().filter((secret) => !isPublic(secret)));
  // A secret that is cut short, or that no variable has, can only be masked.
  const pieces = secretReferrer(names)(text).split(/(\$\{secret:[^}]*\})/);
  return pieces.map((piece, i) => (i % 2 === 0 ? mask(piece) : piece)).join('');
}

/** A reference or a mask in `stored` matches any text, because secrets differ between machines. */
export function matchesHidden(stored: string, actual: string): boolean {
  const [first = '', ...between] = stored.split(HIDDEN);
  const last = between.pop();
  if (last === undefined) return stored === actual;
  if (!actual.startsWith(first)) return false;
  let at = first.length;
  for (const piece of between) {
    const found = actual.indexOf(piece, at);
    if (found < 0) return false;
    at = found + piece.length;
  }
  return actual.slice(at).endsWith(last);
}
