/** Finds secrets in files of settings and in commands, whatever their format. */

const NAME = /(?:pass(?:word|wd|phrase)?|_pwd|secret|token|[\w.-]key|credentials?|masterauth)/
  .source;
const QUOTED = /"((?:[^"\\\n]|\\.)*)"|'((?:[^'\n]|'')*)'/.source;

/** In each, the group that matches is the secret. */
const SETTINGS = [
  // password = value, "password": "value", --password=value
  String.raw`${NAME}["']?[ \t]*[=:][ \t]*(?:${QUOTED}|(\S*[^\s,;"']))`,
  // A value with spaces, if the setting has a line of its own.
  String.raw`^[ \t]*[\w.-]*${NAME}[ \t]*[=:][ \t]*([^\s"'][^#\n]*)`,
  // requirepass value, --password value, AUTH value
  String.raw`(?:(?:^[ \t]*| --)[\w.-]*${NAME}|^auth)[ \t]+([^\s"'=:-]\S*)`,
  // PASSWORD 'value'
  String.raw`(?:${NAME}|identified by)[ \t]+(?:${QUOTED})`,
  // <password>value</password>
  String.raw`${NAME}>([^<]+)</`,
  // A key in PEM format.
  String.raw`PRIVATE KEY-----([^-]+)-----END`,
].map((source) => new RegExp(source, 'gim'));

/** Such a file has nothing but the secret. */
const SECRET_FILE = new RegExp(`(?:${NAME}|/key|/pw|cookie)(?:[-_]?file|\\.txt)?$`, 'i');
/** A setting such as `ssl_key` often names the file that has the secret. */
const PATH = /^\/(?:data|run|tmp|etc)\//;
const PLACEHOLDER = /\{\{[^{}]*\}\}/;

/** `path`: where the text is stored, if it is a file. */
export function secretsInText(text: string, path = ''): string[] {
  const values = SETTINGS.flatMap((setting) =>
    Array.from(text.matchAll(setting), (match) => match.slice(1).join('')),
  );
  if (SECRET_FILE.test(path)) values.push(text);
  return values
    .filter((value) => !PATH.test(value))
    .flatMap((value) => value.split(PLACEHOLDER))
    .map((value) => value.trim());
}
