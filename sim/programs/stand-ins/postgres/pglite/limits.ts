/** Detects SQL that PGlite cannot run as Postgres would, since it has one session and no clock. */

const anyOf = (...patterns: readonly string[]) => new RegExp(patterns.join('|'), 'i');
/** The beginning of a statement, also within the body of a function. */
const START = String.raw`(?:^|[;$']|\b(?:begin|then|else|loop)\b)\s*`;

const UNSUPPORTED: readonly (readonly [RegExp, string])[] = [
  [/\bcopy\b[^;]*\bfrom\s+stdin\b/i, 'COPY FROM STDIN'],
  [/\bpg_sleep\w*\s*\(/i, 'pg_sleep'],
  [/\b(?:create|drop)\s+database\b/i, 'second database'],
  [/\bpg_(?:terminate|cancel)_backend\b|\bpg_stat_activity\b/i, 'view of other sessions'],
  [/\b(?:idle_\w*session|transaction)_timeout\b(?!\W*(?:to\W*)?0)/i, 'session timeouts'],
  [/\bsynchronous_commit\W*(?:to\W*)?off\b/i, 'asynchronous commits'],
];

const SESSION_STATE = anyOf(
  String.raw`\bpg_(?:try_)?advisory_lock`,
  String.raw`\bset_config\s*\((?![^;]*,\s*true\s*\))`,
  String.raw`\b(?:create|into)\s+(?:\w+\s+){0,2}temp(?:orary)?\b(?![^;]*\bon\s+commit\s+drop\b)`,
  String.raw`\bpg_temp\.|\bwith\s+hold\b|\bsetseed\b|\bpg_backend_pid\b`,
  String.raw`${START}(?:prepare|deallocate|discard|reset)\s`,
);
const SETTING = anyOf(
  `${START}(?:set\\s+(?!local\\b|transaction\\b|constraints\\b)|(?:un)?listen\\s)`,
);
const ROUTINE = /\bcreate\s+(?:or\s+replace\s+)?(?:function|procedure)\b/i;
const WRITE = /\b(?:insert|update|delete|merge|call|do)\b/i;

export const withoutComments = (sql: string): string =>
  sql.replaceAll(/^\s*--.*|\/\*[^]*?\*\//gm, ' ');

/** Returns the name of a feature that this SQL uses and PGlite lacks. */
export const unsupportedIn = (sql: string): string | undefined =>
  UNSUPPORTED.find(([pattern]) => pattern.test(sql))?.[1];

/** Whether the SQL leaves session state that cannot be swapped out for another connection. */
export const hasSessionState = (sql: string): boolean => SESSION_STATE.test(sql);

/** SET and LISTEN can be replayed for their connection, unless a rollback could undo them. */
export const hasSetting = (sql: string): boolean => SETTING.test(sql);

export const definesRoutine = (sql: string): boolean => ROUTINE.test(sql);

export const mayWrite = (sql: string): boolean => WRITE.test(sql);

/**
 * If a real Postgres might not have raised this error, returns the PGlite limit that explains it.
 */
export function limitationBehind(code: string, message: string): string | undefined {
  if (/^extension ".*" is not available|^could not (?:load|access file)/.test(message)) {
    return `PGlite has no extensions here (${message})`;
  }
  const isAboutSession = code === '26000' || message.includes('in this session');
  return isAboutSession ? `connections share one session in PGlite (${message})` : undefined;
}

export const USE_THE_SERVER =
  'This test needs the real server: install Postgres 15 to 18 and a C compiler on Linux ' +
  "(apt-get install postgresql gcc libc6-dev), and do not ask for the engine 'pglite'";
