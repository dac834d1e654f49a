/** Hides the values of env files, and passwords in URLs, in text that Schism shows or shares. */

const MASK = '***';
/** For a name in snake case. The word may stand anywhere, unless the rest says what else it is. */
const SECRET_NAME = new RegExp(
  '(?:(?:password|secret)[a-z]*|pass(?:wd|phrase|code)?|.pwd|token|salt|credential|private|dsn|' +
    'auth(?:orization|code)?(?:_header$)?|' +
    '(?<!(?:idempotency|partition|routing|sort|cache)_)key|cookie$|session(?:_?id)?$)s?(?![a-z])' +
    '(?!.*_(?:file|path|dir|host|port|name|prefix|mode|method|type|header|ttl|timeout|' +
    'source|mechanism)$)',
);
/** Masking these would hide nothing, and make a report unreadable. */
const ORDINARY = `true false null none localhost development production test postgres postgresql
  redis password root admin user True False None TRUE FALSE`.split(/\s+/);
/** The group is the password. */
const IN_URL = /(?<=:\/\/[^\s/:@"'`]{0,200}:)([^\s/"'`]+)@/g;
/** A field of a query or of a connection string. A path is no secret, and neither is a template. */
const IN_FIELD = /(?<=[?&;])([\w-]+)=(?![./])([^&;\s"'`#${]{8,})/g;
const HOST = /(?<=:\/\/|@)[\w.-]+(?![^\s/]*@)/g;
/** Twelve letters and digits or more that look drawn at random, as in the URL of a webhook. */
const RANDOM = /(?<![A-Za-z\d])(?=[A-Za-z\d]{12})[A-Za-z\d]*(?:\d[A-Za-z]|[a-z][A-Z]{2})/;
const PLAIN_WORDS = /^(?:(?:[A-Z][a-z]{2,13}|(?<![A-Za-z])[a-z]{1,14})[-_:/. ]?)+\d{0,3}$/;
/** A setting such as `TLS_KEY` often names the file that has the secret. */
const PATH = /^(?:\.{1,2}\/|\/(?:app|data|run|tmp|etc|var)\/)/;
const FILE = /(?<=^|[\s"])[\w./-]+\.(?:msgpack|html|yaml|md|log\.txt|regression)(?=[\s":]|$)/;
const RULE = /(?<![\w/])(?:always|eventually|sometimes)\/[\w-]+/;
/** The files and rules that a report names must stay usable in commands and scenarios. */
const NAME = new RegExp(`(${FILE.source}|${RULE.source})`);
/** The bytes of a message, in a program's `describe` line and in a story. */
const HEX = /(hex\\*": ?\\*"|(?:bytes|[kM]B) <)([\da-f ]+)(…?)/gi;
/** HTTP's Basic authentication has `user:password` in Base64. */
const BASIC = /(\bBasic )([a-z\d+/]+=*)(…?)/gi;

/** The secrets of every project that this process has read. */
const known = new Set<string>();
/** Those that a test itself has in its text, which `try` need not read from a file. */
const inTests = new Set<string>();
/** The values of the variables that a test has declared secret, whatever their names. */
const declared = new Set<string>();
const files = new Set<string>();
/** A text may be cut anywhere, so this much of the beginning of a secret is masked too. */
const BEGINNING = 12;

/** A variable, and the key in `partsOf` of its value. */
export interface SecretSource {
  readonly name: string;
  readonly part: string;
}

const sources = new Map<string, SecretSource>();
/** The names of programs, which stay readable. */
const hosts = new Set(['127.0.0.1']);

/** Whether a variable, a flag, a header or a field with this name holds a secret. */
export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name.replaceAll(/(?<=[a-z])(?=[A-Z])|\W/g, '_').toLowerCase());
}

/** Like `isSecretName`, for queries and settings, where some keys name an item or a column. */
export function isSecretField(name: string, value: string): boolean {
  const mayNameItem = /^-*key$|(?:primary|foreign|unique)[_.-]?keys?$/i.test(name);
  return isSecretName(name) && (!mayNameItem || RANDOM.test(value));
}

/**
 * Like `isSecretField`, for the options of a protocol and for requests. There `token`, `auth` or
 * `lockKey` is often a word of the algorithm, and its value is plain words, such as `account-1`.
 */
export function isSecretOption(name: string, value: string): boolean {
  const isCredential =
    namesPassword(name) || /api|access|private|credential|auth.?[kt]/i.test(name);
  return isSecretField(name, value) && (isCredential || !PLAIN_WORDS.test(value));
}

/** What `secretsAmong` has seen, so that a stored file can refer to a variable. */
export const secretVariables = {
  /** The latest value of each variable. */
  values: new Map<string, string>(),
  sources,
  /** Also those that no variable has. */
  all: (): string[] => [...known, ...inTests],
};

/** The pieces of a value that may be secrets. The whole value has the empty key. */
export function partsOf(value: string): Map<string, string> {
  const lines = value.includes('\n') ? value.split('\n') : [];
  return new Map([
    ['', value],
    ...lines.map((line, i) => [`line${i + 1}`, line] as const),
    ...passwordsIn(value).map((password, i) => [`password${i + 1}`, password] as const),
    ...tokensIn(value).map((token, i) => [`token${i + 1}`, token] as const),
  ]);
}

/**
 * The values that are masked. `programs` are names, which stay readable. With `only`, the rest of
 * each value is public.
 */
export function secretsAmong(
  variables: Iterable<readonly [name: string, value: string]>,
  programs: readonly string[] = [],
  only?: readonly string[],
): string[] {
  for (const name of programs) hosts.add(name);
  const isPublic = (value: string) =>
    [...ORDINARY, ...hosts].includes(value.replaceAll(/^\w+:\/\/|(?::\d+)?\/?$/g, ''));
  const secrets = [...variables].flatMap(([name, value]) => {
    if (name === 'COMPOSE_FILE' || value.includes('${secret:')) return [];
    const isAmount = /^\d+[a-z]{0,2}$/.test(value) && !/(?:pass\w*|secret|key)$/i.test(name);
    const least = isSecretName(name) && !isAmount ? 4 : 8;
    const lines = value.split('\n').filter((line) => line.length >= least);
    const parts = only ?? [...lines, ...passwordsIn(value), ...tokensIn(value)];
    const own = parts.filter((one) => !isPublic(one));
    rememberVariable(name, value, own);
    return own;
  });
  return [...new Set(secrets)];
}

function rememberVariable(name: string, value: string, secrets: readonly string[]): void {
  if (!/^[\w.-]+$/.test(name)) return;
  // The environment is read anew each time, because a test may change it.
  if (process.env[name] === value) secretVariables.values.delete(name);
  else secretVariables.values.set(name, value);
  // Of equal parts, the first has the plainest key.
  for (const [part, text] of [...partsOf(value)].toReversed()) {
    if (secrets.includes(text)) sources.set(text, { name, part });
  }
}

/**
 * The passwords of the URLs and connection strings in a text, as they are written and as a client
 * sends them. A password that equals the user name is left out, because masking that word
 * everywhere would reveal it.
 */
export function passwordsIn(text: string): string[] {
  const written = [...text.matchAll(IN_URL)]
    .filter(({ 1: password, index }) => !text.endsWith(`://${password}:`, index))
    .map(([, password = '']) => password);
  for (const [, name = '', value = ''] of text.matchAll(IN_FIELD)) {
    if (isSecretField(name, value)) written.push(value);
  }
  const decoded = written.map((one) => new URLSearchParams(`p=${one}`).get('p') ?? one);
  return [...written, ...decoded].filter((one) => one.length >= 4 && !ORDINARY.includes(one));
}

/** The words of a secret that a program may send without the rest, such as one key of a list. */
export function tokensIn(value: string): string[] {
  const words = value.replaceAll(HOST, ' ').replaceAll('\\n', ' ');
  return (words.match(/[\w+-]{16,}/g) ?? []).filter((word) => RANDOM.test(word));
}

/** An env file also has settings, which are public if a scenario or a test has them too. */
export function credentials(): string[] {
  return secretVariables.all().filter((secret) => {
    const source = sources.get(secret);
    if (declared.has(secret)) return true;
    return source === undefined || source.part !== '' || isSecretName(source.name);
  });
}

export function rememberSecrets(secrets: Iterable<string>): void {
  for (const one of secrets) known.add(one);
}

export function rememberSecretsInTest(secrets: Iterable<string>): void {
  for (const one of secrets) inTests.add(one);
}

export function declareSecrets(variables: Iterable<readonly [name: string, value: string]>): void {
  const secrets = secretsAmong(variables);
  rememberSecretsInTest(secrets);
  for (const one of secrets) declared.add(one);
}

/** A short password counts too, unless it is a plain word or number that a story may need. */
export const isPassword = (value: string): boolean =>
  value.length >= 8 || (/[a-z]/i.test(value) && /[^a-z]/.test(value));

/** Of the names of secrets, these rarely name anything else, unlike `key` or `auth`. */
export const namesPassword = (name: string): boolean => /pass|pwd|secret/i.test(name);

/** A story must show most variables and options of a program, so a secret needs such a name. */
export function rememberSettings(
  settings: readonly (readonly [name: string, value: unknown])[],
  programs: readonly string[],
): void {
  const secrets = settings.flatMap(([name, value]) => {
    if (typeof value !== 'string' || !isSecretName(name) || PATH.test(value)) return [];
    const isSecret = namesPassword(name) ? isPassword(value) : value.length >= 8;
    return isSecret ? [[name, value] as const] : [];
  });
  rememberSecretsInTest(secretsAmong(secrets, programs));
}

export function rememberSecretFile(path: string): void {
  files.add(path);
}

/** The secrets of all projects that were read, and the files that they may come from. */
export const knownSecrets = () => ({ values: [...known], files: [...files] });

/** The ways in which programs and protocols write a secret. */
export function formsOf(secret: string) {
  const bytes = Buffer.from(secret);
  const escaped = (text: string) => JSON.stringify(text).slice(1, -1);
  return {
    plain: secret,
    json: escaped(secret),
    // In single quotes, as YAML and SQL write it, and as Python prints it.
    doubledQuotes: secret.replaceAll("'", "''"),
    escapedQuotes: secret.replaceAll(/['\\]/g, '\\$&'),
    component: encodeURIComponent(bytes.toString()),
    form: new URLSearchParams({ p: secret }).toString().slice(2),
    query: Object.assign(new URL('http://_'), { search: `_${secret}` }).search.slice(2),
    path: Object.assign(new URL('http://_'), { pathname: `_${secret}` }).pathname.slice(2),
    uri: encodeURI(bytes.toString()),
    // A trace stores each byte of a packet as one character.
    bytes: bytes.toString('latin1'),
    jsonBytes: escaped(bytes.toString('latin1')),
    damaged: secret.length < 8 ? secret : withNextLast(secret),
  };
}

/** What a Byzantine node sends to spoil a string. A stored reference depends on this rule. */
function withNextLast(text: string): string {
  const last = text.slice(-1);
  const next = String.fromCharCode(last.charCodeAt(0) + 1);
  return text.slice(0, -1) + (/[0-8a-eA-Y]/.test(last) ? next : last === 'f' ? '0' : '1');
}

/** The key of a failure has `#` for each word with a digit, which may leave a part of a secret. */
function restInKey(secret: string): string {
  const rest = secret.replaceAll(/[^\s'"()[\]{},;]+/g, (word) => (/\d/.test(word) ? '#' : word));
  return /\p{L}/u.test(rest) ? rest : '';
}

/** The digits of Base64 that depend on the secret alone, for each place in a group of three. */
function inBase64(secret: string): string[] {
  if (secret.length < 8) return [];
  return [0, 1, 2].map((before) => {
    const bytes = Buffer.from(' '.repeat(before) + secret);
    const [from, to] = [Math.ceil((before * 4) / 3), Math.floor((bytes.length * 4) / 3)];
    return bytes.toString('base64').slice(from, to);
  });
}

/** Each line of a log asks for this mask. Secrets are only ever added. */
let usual = { count: -1, mask: (text: string): string => text };

/** Returns a function that masks these secrets; by default those of all projects that were read. */
export function secretMask(secrets?: Iterable<string>): (text: string) => string {
  if (secrets !== undefined) return maskOf([...secrets]);
  const count = known.size + inTests.size;
  if (count !== usual.count) usual = { count, mask: maskOf(secretVariables.all()) };
  return usual.mask;
}

function maskOf(secrets: readonly string[]): (text: string) => string {
  const all = secrets.flatMap((one) =>
    [...Object.values(formsOf(one)), ...inBase64(one), restInKey(one)].filter(Boolean),
  );
  const forms = [...new Set(all)].toSorted((a, b) => b.length - a.length);
  const anySecret = new RegExp(forms.map(patternOf).join('|'), 'g');
  // URLs and paths begin like many that are no secret.
  const long = forms.filter((form) => form.length > BEGINNING && !/^(?:\w+:|\.*)\//.test(form));
  const maskBeginnings = (text: string) => {
    let rest = text;
    for (const form of long) {
      const head = form.slice(0, BEGINNING);
      for (let at = rest.indexOf(head); at >= 0; at = rest.indexOf(head, at + 1)) {
        let length = BEGINNING;
        while (length < form.length && rest[at + length] === form[length]) length++;
        rest = rest.slice(0, at) + MASK + rest.slice(at + length);
      }
    }
    return rest;
  };
  // Reports cut long lines, possibly in the middle of a secret.
  const beforeCut = (piece: string) => {
    for (let length = Math.min(piece.length, forms[0]?.length ?? 0); length >= 4; length--) {
      const end = piece.slice(-length);
      if (forms.some((form) => form.startsWith(end))) return piece.slice(0, -length) + MASK;
    }
    return piece;
  };
  const maskKnown = (text: string) =>
    text
      .replaceAll(anySecret, MASK)
      .split('…')
      .map((piece, index, { length }) => (index < length - 1 ? beforeCut(piece) : piece))
      .map(maskBeginnings)
      .join('…');
  const maskEncoded = (text: string, pattern: RegExp, encoding: 'hex' | 'base64') =>
    text.replaceAll(pattern, (whole: string, start: string, digits: string, cut: string) => {
      const bytes = Buffer.from(digits.replaceAll(' ', ''), encoding).toString('latin1') + cut;
      return maskKnown(bytes) === bytes ? whole : start + MASK;
    });
  const maskBytes = (text: string) => maskEncoded(maskEncoded(text, HEX, 'hex'), BASIC, 'base64');
  return (text) => {
    const parts = forms.length === 0 ? [] : maskBytes(text).split(NAME);
    const masked = parts
      .map((part, index) => (index % 2 === 0 || RANDOM.test(part) ? maskKnown(part) : part))
      .join('');
    return text.includes('://') ? (masked || text).replaceAll(IN_URL, `${MASK}@`) : masked || text;
  };
}

/** A short secret is masked only as a whole word, and digits not where JSON has a number. */
export function patternOf(secret: string): string {
  const escaped = RegExp.escape(secret);
  if (/^\d+$/.test(secret)) return String.raw`(?<![\w.]|(?:":|[[,])\s{0,40})${escaped}(?!\w)`;
  return secret.length < 8 ? String.raw`(?<!\w)${escaped}(?!\w)` : escaped;
}

export const maskSecrets = (text: string, secrets?: Iterable<string>): string =>
  secretMask(secrets)(text);

/** A quick test: false if no text in these bytes needs masking. */
export const mayHaveSecrets = (bytes: Uint8Array): boolean =>
  known.size + inTests.size > 0 ||
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).includes('://');

/** Masks every string in a value. Returns the same object if nothing changes. */
export function maskedValue<T>(value: T, mask = secretMask()): T {
  if (typeof value === 'string') return mask(value) as T;
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value;
  const entries = Object.entries(value) as [string, unknown][];
  const masked = entries.map(([key, one]) => [key, maskedValue(one, mask)] as const);
  if (masked.every(([, one], index) => Object.is(one, entries[index]?.[1]))) return value;
  return (Array.isArray(value) ? masked.map(([, one]) => one) : Object.fromEntries(masked)) as T;
}
