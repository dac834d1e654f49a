/** Joins the parts of a row to the template of a message. */
import type { Feature, Features, TimeoutData } from './features.ts';
import type { Part, Templated } from './row.ts';

interface Fitted {
  readonly template: string;
  /** The timeout that the template names, if any. */
  readonly timeout: TimeoutData | undefined;
}

/** The template for a test with these features. */
export function fitted({ message, remedies = [] }: Templated, features: Partial<Features>): Fitted {
  const has = (feature: Feature): boolean => Boolean(features[feature]);
  let timeout: TimeoutData | undefined;
  const textsOf = (part: Part): string[] => {
    if (typeof part === 'string') return [part];
    const { text, with: needed = [], without = [], instead = {} } = part;
    if (!needed.every(has) || without.some(has)) return [];
    const cause = (Object.keys(instead) as Feature[]).find(has);
    if (cause === undefined) return [text];
    const value = features[cause];
    if (typeof value === 'object') timeout = value;
    return [instead[cause] ?? text];
  };
  const template = joined(message.flatMap(textsOf), remedies.flatMap(textsOf));
  return { template, timeout };
}

/** The template for the manual. It has every part, each in its usual wording. */
export function fullTemplate({ message, remedies = [] }: Templated): string {
  const textOf = (part: Part): string => (typeof part === 'string' ? part : part.text);
  return joined(message.map(textOf), remedies.map(textOf));
}

function joined(message: readonly string[], remedies: readonly string[]): string {
  const what = message.join(' ');
  const last = remedies.at(-1);
  if (last === undefined) return what;
  const others = remedies.slice(0, -1);
  return others.length === 0 ? `${what}; ${last}` : `${what}; ${others.join(', ')}, or ${last}`;
}
