/** Finds secrets in files of settings and in commands, whatever their format. */
import { isSecretField, isSecretName } from './secrets.ts';

const NAME = /(?<![\w.-])([\w.-]+)/.source;
const QUOTED = /"((?:[^"\\\n]|\\.)*)"|'((?:[^'\n]|'')*)'/.source;

/** In each, the first group is a name, and the other group that matches is its value. */
const SETTINGS = [
  // password = value, "password": "value", --password=value
  String.raw`${NAME}(?=["']?[ \t]*[=:][ \t]*(?:${QUOTED}|(\S*[^\s,;"'])))`,
  // A value with spaces, if the setting has a line of its own.
  String.raw`^[ \t]*${NAME}[ \t]*[=:][ \t]*([^\s"'][^#\n]*)`,
  // requirepass value, --password value, AUTH value
  String.raw`(?:^[ \t]*| (?=--))${NAME}(?=[ \t]+([^\s"'=:-]\S*))`,
  // PASSWORD 'value'
  String.raw`${NAME}(?=[ \t]+(?:${QUOTED}))`,
  // <password>value</password>
  String.raw`${NAME}>([^<]+)</`,
].map((source) => new RegExp(source, 'gm'));

/** A password in SQL, and a key in PEM format. */
const UNNAMED = new RegExp(
  String.raw`identified by[ \t]+(?:${QUOTED})|PRIVATE KEY-----([^-]+)-----END`,
  'gi',
);
/** A setting such as `ssl_key` often names the file that has the secret. */
const PATH = /^\/(?:data|run|tmp|etc)\//;
const PLACEHOLDER = /\{\{[^{}]*\}\}/;

/** `password_encryption` and `tokenUrl` are only about a secret. */
const endsInSecret = (name: string): boolean =>
  isSecretName(`_${name.split(/[_.-]|(?<=[a-z])(?=[A-Z])/).at(-1)}`);

/** Such a file has nothing but the secret. */
function isSecretFile(path: string): boolean {
  const name = path.replaceAll(/^.*[\\/]|(?:[-_]?file|\.txt)$/gi, '');
  return name === 'pw' || endsInSecret(name);
}

/** `path`: where the text is stored, if it is a file. */
export function secretsInText(text: string, path = ''): string[] {
  const named = SETTINGS.flatMap((setting) => [...text.matchAll(setting)])
    .map(([, name = '', ...forms]) => ({ name, value: forms.join('') }))
    .filter(({ name, value }) => isSecretField(name, value) && endsInSecret(name))
    .map(({ value }) => value);
  const unnamed = Array.from(text.matchAll(UNNAMED), (match) => match.slice(1).join(''));
  return [...named, ...unnamed, ...(isSecretFile(path) ? [text] : [])]
    .filter((value) => !PATH.test(value))
    .flatMap((value) => value.split(PLACEHOLDER))
    .map((value) => value.trim());
}
