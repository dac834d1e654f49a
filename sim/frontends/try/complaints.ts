/** Reads from an error which fields of a request a service refuses, and why. */
import { fieldsOf, listOf, type Fields } from './schemas.ts';
import { jsonIn, plainName } from './steps.ts';

export interface Complaint {
  readonly keys: readonly string[];
  readonly text: string;
}

const NAME = String.raw`[A-Za-z_][\w.[\]/]{0,60}`;
const QUOTED = `["'\`](${NAME})["'\`]`;

/** Each finds the field in a message: of Ajv, class-validator, Joi, Yup, an ORM or a database. */
const MESSAGES = [
  String.raw`^(?:body|data|querystring)?(\S*) ?must have required property '(\w+)'`,
  String.raw`\bproperty (${NAME}) should not exist`,
  String.raw`\bnested property (${NAME}) must`,
  String.raw`\bViolation: \w+\.(\w+) cannot be null`,
  String.raw`\b(?:value in|for) column ["'](\w+)["']`,
  String.raw`\bfor column \S+\.\x60(\w+)\x60 at row`,
  String.raw`\b(?:NOT NULL|CHECK) constraint failed: (?:\w+\.)?(\w+)`,
  String.raw`\b(?:Argument|Path|argument|[Kk]ey|[Ff]ield|[Pp]arameter|[Pp]roperty):? ${QUOTED}`,
  String.raw`${QUOTED} (?:is|must|should|cannot|can't|contains|length|with value|fails|does not)\b`,
  String.raw`(?:^|[:,] |\bin )(${NAME})(?: field)? (?:must|should|cannot(?! read)|can't)\b`,
  String.raw`^([a-z][\w.]*) (?:is|has|contains) (?:not|too|an? |invalid|to )`,
  String.raw`(?:^|: )(${NAME}): (?:Required|Invalid|Expected|Too)\b`,
].map((source) => new RegExp(source, 'g'));

const LIST = String.raw`((?:\w{1,40}(?:,? and |, ?| or |/)){0,8}\w{1,40})`;
/** Messages that people write: "Title and text are required", "Missing fields: a, b". */
const LISTS = [
  `(?:^|: )${LIST}(?: fields?)? (?:(?:is|are) )?(?:a )?(?:required|missing)`,
  `(?:missing|provide)(?: an?| the)?(?: required| valid)?(?: (?:field|param)\\w*)?:? ${LIST}`,
].map((source) => new RegExp(source, 'gi'));
const NO_FIELD =
  /^(?:fields?|required|missing|all|param\w*|request|it|you|is|are|error|auth\w*|undefined)$/i;

/** `known`: the fields of the request, which a message may just mention. */
export function complaintsIn(body: unknown, known: readonly (readonly string[])[]): Complaint[] {
  const all = within(body, known, 0).filter(({ keys }) => keys.length > 0);
  return all.filter(({ keys }) => !keys.includes('__proto__') && keys.length < 6).slice(0, 100);
}

function within(value: unknown, known: readonly (readonly string[])[], depth: number): Complaint[] {
  const inner = (one: unknown) => within(one, known, depth + 1);
  if (depth > 8) return [];
  if (Array.isArray(value)) return value.slice(0, 100).flatMap(inner);
  if (typeof value === 'string') {
    const json = /^\s*[[{]/.test(value) ? jsonIn(value) : undefined;
    if (json !== undefined) return inner(json);
    const text = value.slice(0, 5000).replaceAll(/&quot;|&#39;/g, '"');
    return text.split(/\n|<[^<>]*>|; |, (?=["'`]\w+["'`] \w+ |body\/)/).flatMap((line) => {
      return /^(?:\s|&nbsp;)*at /.test(line) ? [] : inLine(line.trim().slice(0, 1000), known);
    });
  }
  const fields = fieldsOf(value);
  const issue = issueIn(fields);
  if (issue !== null) {
    const children = inner(fields['children']).map((one) => ({
      ...one,
      keys: [...issue.keys, ...one.keys],
    }));
    return children.length > 0 ? children : [issue];
  }
  return Object.entries(fields).flatMap(([key, one]) => {
    if (/^(?:stack|path|url|timestamp|requestId)$/.test(key)) return [];
    const isMap = /errors?$|^(?:details|fields|validation|messages?|issues)$/i.test(key);
    const isOwn = Object.keys(fieldsOf(one)).some((name) => /^(?:message|issues|code)$/.test(name));
    return isMap && !isOwn && !Array.isArray(one) && typeof one === 'object'
      ? byField(fieldsOf(one), inner)
      : inner(one);
  });
}

/** `{ email: ["can't be blank"] }` */
function byField(map: Fields, inner: (one: unknown) => Complaint[]): Complaint[] {
  return Object.entries(map).flatMap(([key, one]) => {
    if (/^(?:fieldErrors|properties)$/.test(key)) return byField(fieldsOf(one), inner);
    if (/^(?:body|formErrors|_errors|errors|query)$/.test(key)) return inner(one);
    if (!/^[\w.]+$/.test(key)) return [];
    return [{ keys: keysOf(key), text: JSON.stringify(one) ?? '' }];
  });
}

/** An object about one field, as Zod, Joi, Ajv, class-validator and express-validator make it. */
function issueIn(fields: Fields): Complaint | null {
  const {
    path,
    instancePath,
    loc,
    param,
    field,
    property,
    params,
    keys,
    value: _,
    ...rest
  } = fields;
  const place = [instancePath, field, property, param, loc, path].find(
    (one) => typeof one === 'string' || Array.isArray(one),
  );
  // The path of the request is in many error pages.
  const isPage = 'statusCode' in rest || 'timestamp' in rest || 'status' in rest;
  if (place === undefined || isPage || (typeof path === 'string' && 'error' in rest)) return null;
  const { missingProperty, additionalProperty = listOf(keys)[0] } = fieldsOf(params);
  const last = [missingProperty, additionalProperty].filter((one) => typeof one === 'string');
  const text = JSON.stringify({ ...rest, params, target: undefined }).replaceAll('\\"', '"');
  return { keys: [...keysOf([place].flat().join('.')), ...last], text };
}

function keysOf(place: string): string[] {
  const keys = place.split(/[./[\]]/).filter(Boolean);
  const isPart = /^(?:body|query|querystring|json)$/.test(keys[0] ?? '') && keys.length > 1;
  return isPart ? keys.slice(1) : keys;
}

function inLine(text: string, known: readonly (readonly string[])[]): Complaint[] {
  // Mongoose joins its messages, and their words are often the author's own.
  const [, joined] = /\w validation failed: ([\w.]+: .*)/.exec(text) ?? [];
  if (joined !== undefined) {
    const parts = joined.split(/, (?=[\w.]+: )/);
    return parts.map((part) => ({ keys: keysOf(part.replace(/: .*/, '')), text: part }));
  }
  for (const pattern of MESSAGES) {
    const places = [...text.matchAll(pattern)].map((match) => match.slice(1).join('.'));
    const found = places.filter((one) => !NO_FIELD.test(one));
    if (found.length > 0) return found.map((one) => ({ keys: keysOf(uncapitalized(one)), text }));
  }
  const listed = LISTS.flatMap((pattern) => [...text.matchAll(pattern)])
    .flatMap(([, list = '']) => list.split(/,? and |, ?| or |\//))
    .filter((name) => !NO_FIELD.test(name));
  if (listed.length > 0) return listed.map((name) => ({ keys: [uncapitalized(name)], text }));
  const words = text.split(/\W+/).map(plainName);
  const phrases = [...words, ...words.map((word, i) => word + (words[i + 1] ?? ''))];
  return known
    .filter((keys) => phrases.includes(plainName(keys.at(-1) ?? '')))
    .map((keys) => ({ keys, text }));
}

const uncapitalized = (name: string) => name.replace(/^[A-Z](?![A-Z])/, (one) => one.toLowerCase());
