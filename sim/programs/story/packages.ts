/**
 * Abridges the statements and scripts that a package has written itself, as a job queue does. Their
 * text is long, and the user can change nothing in it.
 */
import { cut, sqlAction, type DecodedMessage } from '../wire/index.ts';
import type { Line } from './timeline.ts';
import { groupBy } from '../../report/story/index.ts';
import { wordsIn } from './words.ts';

/** A request, and the package that the user's code has called for it, if that is known. */
export interface PackageCall {
  readonly decoded: DecodedMessage;
  readonly library: string | undefined;
}

/** Drivers, ORMs, migration tools and the tracers around them send what the user has written. */
const CLIENTS = [
  /^(?:pg|pg-(?:pool|promise|cursor|query-stream)|slonik|objection|bookshelf|massive|zapatos)$/,
  /^(?:@(?:databases|pgtyped|neondatabase|adonisjs|opentelemetry|sentry)\/|dd-trace$)/,
  /sql|orm\b|postgres|knex|kysely|sequelize|prisma|redis|valkey|migrat|umzug|postgrator/,
];
/** A request of up to this many characters is shown whole. */
const SHORT = 100;
/** Of parameters and of a reply, this many characters stay. */
const LONGEST_VALUES = 80;
const MANY_KEYS = 4;

const kindOf = ({ decoded }: PackageCall): string =>
  decoded.statement?.text ?? decoded.text().split(' ', 3).join(' ');

export class PackageStatements {
  /** By the text of the request. */
  private readonly calls = new Map<string, PackageCall>();

  /** A replay loses some callers, so equal statements share the one package that is known. */
  add(calls: readonly PackageCall[]): void {
    const long = calls.filter(({ decoded }) => decoded.text().length > SHORT);
    for (const same of groupBy(long, (call) => [kindOf(call)]).values()) {
      const [library, other] = new Set(same.flatMap((call) => call.library ?? []));
      if (library === undefined || other !== undefined) continue;
      if (CLIENTS.some((client) => client.test(library))) continue;
      for (const { decoded } of same) this.calls.set(decoded.text(), { decoded, library });
    }
  }

  /** Returns the line as it is shown. `named`: the words of the violation. */
  abridge(line: Line, named: ReadonlySet<string>): Line {
    const [request = '', reply = ''] = line.quotes;
    const call = this.calls.get(request);
    const brief = call && (briefStatement(call.decoded, named) ?? briefScript(call.decoded, named));
    // A remark may point at a race in the package itself.
    if (!call || !brief || line.remark !== undefined) return line;
    const result = line.hasFailed === true ? reply : briefValues(reply, named);
    const text = line.text
      .replace(request, () => `${brief} (by ${call.library})`)
      .replace(reply, () => result);
    return { ...line, text, quotes: [brief, result] };
  }
}

/** Cuts a long text, unless that would drop a word that the violation names. */
function briefValues(text: string, named: ReadonlySet<string>): string {
  const start = cut(text, LONGEST_VALUES);
  const isLost = (word: string): boolean =>
    word.length > 1 && named.has(word) && !start.includes(word);
  return wordsIn(text).some(isLost) ? text : start;
}

/** `UPDATE pgboss.job … [mail, 7]` */
function briefStatement({ statement }: DecodedMessage, named: ReadonlySet<string>): string | null {
  const action = statement && sqlAction(statement.text);
  if (!statement || !action) return null;
  const values = statement.parameters.map((one) => one ?? 'NULL');
  const list = values.length === 0 ? '' : ` [${briefValues(values.join(', '), named)}]`;
  return `${action.verb} ${action.table} …${list}`;
}

/** A script of Redis keeps its first key, the keys that the violation names, and its arguments. */
function briefScript(decoded: DecodedMessage, named: ReadonlySet<string>): string | null {
  const keys = /^(?:EVAL|FCALL)/.test(decoded.name) ? (decoded.access?.().places ?? []) : [];
  if (keys.length < MANY_KEYS) return null;
  const common = wordsIn(keys[0] ?? '');
  const isNamed = (word: string): boolean => named.has(word) && !common.includes(word);
  const kept = keys.filter((key, i) => i === 0 || wordsIn(key).some(isNamed));
  const all = keys.map((key) => key || '""').join(' ');
  return decoded.text().replace(all, () => `${kept.join(' ')} …`);
}
