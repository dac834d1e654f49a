/** A file that Schism reads back has `${secret:NAME}` in place of the value of a variable. */
import { UsageError } from './exit.ts';
import { settingNamed } from './secret-files.ts';
import { formsOf, partsOf, patternOf, secretMask, secretVariables } from './secrets.ts';
import type { SecretSource } from './secrets.ts';

type Replace = (text: string) => string;

/** The groups are the variable, the part of its value, and the encoding. */
const REFERENCE = /\$\{secret:([^\s/|}]+)(?:\/(\w+))?(?:\|(\w+))?\}/g;

/** `API_TOKEN`, or `DATABASE_URL/password1`. */
export const sourceText = ({ name, part }: SecretSource): string =>
  part === '' ? name : `${name}/${part}`;

/** Applies `replace` to all but the references of a text. */
function besideReferences(text: string, replace: Replace): string {
  const pieces = text.split(/(\$\{secret:[^}]*\})/);
  return pieces.map((piece, i) => (i % 2 === 0 ? replace(piece) : piece)).join('');
}

/** Returns a function that replaces these secrets with references to their sources. */
export function referrerOf(sources: Iterable<readonly [string, SecretSource]>): Replace {
  const references = new Map<string, string>();
  for (const [secret, source] of sources) {
    for (const [form, text] of Object.entries(formsOf(secret))) {
      if (text === '' || references.has(text)) continue;
      // Two secrets may differ only in their last digit.
      if (form === 'damaged' && secretVariables.all().includes(text)) continue;
      references.set(text, `\${secret:${sourceText(source)}${form === 'plain' ? '' : `|${form}`}}`);
    }
  }
  if (references.size === 0) return (text) => text;
  const longestFirst = [...references.keys()].toSorted((a, b) => b.length - a.length);
  const anySecret = new RegExp(longestFirst.map(patternOf).join('|'), 'g');
  const refer: Replace = (text) => text.replaceAll(anySecret, (one) => references.get(one) ?? one);
  return (text) => besideReferences(text, refer);
}

const isAmong = (names: readonly string[], secret: string): boolean =>
  names.some((name) => name.includes(secret));

/**
 * `referrerOf` for all known variables. A word that is part of one of `names` stays, because the
 * file has those names anyway. So does a secret that no variable has.
 */
export function secretReferrer(names: readonly string[]): Replace {
  return referrerOf([...secretVariables.sources].filter(([secret]) => !isAmong(names, secret)));
}

/** The sources that a text refers to. */
export function referencesIn(text: string): SecretSource[] {
  return Array.from(text.matchAll(REFERENCE), ([, name = '', part = '']) => ({ name, part }));
}

/** Today's value, from the variables that were read, the environment, or a file of settings. */
export function secretOf({ name, part }: SecretSource): string | undefined {
  const value = secretVariables.values.get(name) ?? process.env[name] ?? settingNamed(name);
  return typeof value === 'string' ? partsOf(value).get(part) : undefined;
}

/** Replaces references with values. Throws a `UsageError` that names those that are lacking. */
export function resolveSecrets(text: string, valueOf = secretOf): string {
  requireSecrets(referencesIn(text), valueOf);
  return text.replaceAll(REFERENCE, (whole, name: string, part?: string, form?: string) => {
    const forms = formsOf(valueOf({ name, part: part ?? '' }) ?? '');
    return new Map(Object.entries(forms)).get(form ?? 'plain') ?? whole;
  });
}

export function requireSecrets(sources: readonly SecretSource[], valueOf = secretOf): void {
  const lacking = new Set(
    sources.filter((one) => valueOf(one) === undefined).map((one) => one.name),
  );
  if (lacking.size === 0) return;
  const names = `variable${lacking.size === 1 ? '' : 's'} ${[...lacking].join(', ')}`;
  throw new UsageError(
    `the saved failure needs the ${names} from the environment or an env file, ` +
      'because Schism stores no secret; or run its test again',
  );
}

/** For texts that are only shown or compared later, with `matchesHidden`. No secret stays. */
export function secretHider(names: readonly string[]): Replace {
  const refer = secretReferrer(names);
  // A secret that is cut short, or that no variable has, can only be masked.
  const mask = secretMask(secretVariables.all().filter((secret) => !isAmong(names, secret)));
  return (text) => besideReferences(refer(text), mask);
}

export const hideSecrets = (text: string, names: readonly string[]): string =>
  secretHider(names)(text);
