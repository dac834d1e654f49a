/** Guesses the values of a field from its name, and from what the service has said about it. */
import { KEY, plainName } from './steps.ts';

/** It meets the usual rules: length, both cases, a digit and a symbol that all of them allow. */
export const PASSWORD = 'Vq7!mZx2@Lk9';
export const EMAIL = `user${KEY}@example.com`;
const URL_VALUE = `https://example.com/${KEY}`;
const UUID = '00000000-0000-4000-8000-000000000001';
/** Simulated clocks start in January 2026, so these lie ahead. */
const [TIME, LATER] = ['2026-06-01T12:00:00.000Z', '2026-06-02T12:00:00.000Z'];

/** The first match counts. A name is in lower case, with `_` between its words. */
const BY_NAME: readonly (readonly [RegExp, ...unknown[]])[] = [
  [/^(?:is|has|can|allow|accept|agree|remember)(?:_|$)|terms/, true, 'true'],
  [/^(?:done|completed?|archived|private|admin|deleted)$/, false],
  [/^(?:active|enabled|public|published)$/, true],
  [
    /pass(?:word|wd)|^(?:pass|pwd|confirm\w*|again|repeat)$/,
    PASSWORD,
    'Vq7mZx2Lk9aB',
    `${PASSWORD}-${PASSWORD}`,
  ],
  [/e_?mail(?:_address)?$/, EMAIL],
  [/^(?:user_?name|login|handle|nick_?name|user|identifier|account)$/, `user${KEY}`, EMAIL],
  [/(?:first|last|full|given|family|sur)_?name$/, 'Sample', 'Sample Name'],
  [/(?:url|uri|link|website|href|image|avatar|target|destination)$/, URL_VALUE],
  [/phone|mobile/, `+1415555${KEY}`, `415555${KEY}`],
  [/birth|^dob$/, '1990-01-02', '1990-01-02T00:00:00.000Z'],
  [/^(?:end|to_|until|expir|check_?out)\w*(?:date|time|at)?$/, LATER, LATER.slice(0, 10)],
  [/(?:date|time|_at|deadline|^start|^due|^check_?in)$/, TIME, TIME.slice(0, 10)],
  [/(?:^|_)ids$/, [], [1]],
  [/(?:^|_)(?:id|uuid)$/, 1, '1', UUID],
  [/^age$/, 30],
  [/year$/, 2020],
  [/price|amount|total|cost|balance|salary/, 10, '10'],
  [/(?:quantity|qty|count|stock|number|rating|score|priority|order|position|size|seats)$/, 1, '1'],
  [/^(?:page|limit|capacity|duration|weight|lat\w*|lng|lon\w*)$/, 1, '1'],
  [/currency/, 'USD', 'usd'],
  [/country/, 'US'],
  [/^(?:lang\w*|locale)$/, 'en'],
  [/time_?zone/, 'UTC'],
  [/colou?r/, '#336699'],
  [/^role$/, 'user', 'USER'],
  [/^status$/, 'active', 'pending', 'ACTIVE'],
  [/^(?:tags|labels|categories)$|_list$/, ['sample'], []],
  [/^(?:items|lines|products|entries)$/, [{}], []],
  [/^(?:meta\w*|settings|options|config|attributes|payload|data)$/, {}],
];

const TYPES: readonly (readonly [RegExp, ...unknown[]])[] = [
  [/\b(?:must be|expected|type)\W+(?:an? |of type |either )?(?:array|list)/i, ['sample'], [{}], []],
  [/\b(?:must be|expected|type)\W+(?:an? |of type |either )?(?:non-empty )?(?:object|record)/i, {}],
  [/\b(?:must be|expected|type)\W+(?:an? )?bool/i, true],
  [/\b(?:must be|expected|type)\W+(?:an? )?(?:positive )?(?:int|num|float|decimal|double)/i, 1],
  [/\b(?:an|valid|invalid|format)\W+(?:a )?e-?mail/i, EMAIL],
  [/\b(?:a|valid|invalid|format)\W+ur[li]\b/i, URL_VALUE],
  [/\b(?:a|valid|invalid|format|type)\W+[gu]uid\b/i, UUID],
  [/\b(?:a|valid|invalid|format|expected|type)\W+(?:iso|date|timestamp)/i, TIME, TIME.slice(0, 10)],
  [/Cast to (?:Number|Decimal)|Incorrect (?:integer|decimal|double)/, 1],
  [/Cast to Boolean/, true],
  [/Cast to date|Incorrect date/i, TIME.slice(0, 10)],
  [/Cast to \[?ObjectId|mongo(?:db)? ?id/i, '0123456789abcdef01234567'],
  [/only (?:contain )?letters|alphabet/i, 'Sample'],
];

const CHOICES = [
  /"(?:values|options|allowedValues|valids)":\[([^\]]+)\]/,
  /one of(?: the following(?: values)?)?:? ?\[?([^\]}]+)/i,
  /[eE]xpected ('[^']+'(?: \| '[^']+')+)/,
  /must be (?:either )?(["']?\w+["']?(?:, ["']?\w+["']?)*,? or ["']?\w+)/,
];
const LEAST = /(?:at least|(?:longer|greater) than(?: or equal to)?|minimum\W+|>=) ?(\d{1,3})\b/i;
const MONGOOSE_LEAST = /minimum allowed \w+ \((\d{1,3})\)/;
const NOT_BELOW = /not (?:be less|have fewer|be shorter) than (\d{1,3})\b|between (\d{1,3}) and/i;

const wordsOf = (name: string) =>
  name
    .replaceAll(/(?<=[a-z])(?=[A-Z])|-/g, '_')
    .toLowerCase()
    .replace(/^_/, '');

/** The most likely value first. `said`: all complaints about this field. */
export function valuesFor(name: string, said: string): unknown[] {
  const text = said.replaceAll(/received\W+\w+/gi, '');
  const list = CHOICES.map((pattern) => pattern.exec(text)?.[1]).find(Boolean) ?? '';
  const choices = list.match(/[\w.-]+/g)?.filter((one) => !/^(?:or|the|allowed)$/.test(one)) ?? [];
  const [, ...typed] = TYPES.find(([pattern]) => pattern.test(text)) ?? [];
  const [, ...named] = BY_NAME.find(([pattern]) => pattern.test(wordsOf(name))) ?? [];
  const isText = /(?:must be|expected)\W+(?:a )?string/i.test(text);
  const word = plainName(name).slice(0, 8) || 'text';
  const usual = [`${word}${KEY}`, 1, 'Sample', true, [], {}, KEY];
  const fitting = named.filter((one) => typeof one === 'number' && typed[0] === 1);
  const all = [...choices.slice(0, 1), ...fitting, ...typed, ...named, ...usual];
  const [, ...bounds] = LEAST.exec(text) ?? NOT_BELOW.exec(text) ?? MONGOOSE_LEAST.exec(text) ?? [];
  const least = Number(bounds.find(Boolean) ?? 0);
  return all
    .filter((one) => !isText || typeof one === 'string')
    .map((one) => {
      if (typeof one === 'number')
        return Math.max(one, least + Number(/greater than \d/.test(text)));
      if (typeof one !== 'string' || choices.includes(one)) return one;
      const missing = least - one.replace(KEY, '1000').length;
      return missing > 0 ? one + 'a'.repeat(missing) : one;
    });
}

/** Gives a name from an example a new ending each time, because a service may want it unique. */
export function withKey(name: string, value: unknown): unknown {
  if (typeof value !== 'string' || value.includes('\uE000') || /pass|pwd/i.test(name)) return value;
  if (/^[^\s@]+@[^\s@]+$/.test(value)) return value.replace('@', `${KEY}@`);
  if (/^https?:\/\/[^?#]+$/.test(value)) return value.replace(/\/?$/, `/${KEY}`);
  const isName = /name$|title|slug|code$|key$|alias|sku|handle|label|login|short/i.test(name);
  return isName && !/(?:first|last|country|currency)/i.test(name) ? value + KEY : value;
}
