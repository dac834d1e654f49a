/** Splits a script into statements and backslash commands, as psql does. */
import { lineAt } from '../findings.ts';

export interface Statement {
  readonly sql: string;
  readonly line: number;
  /** A backslash command. `sql` is empty, unless the command sends it, as `\gexec` does. */
  readonly command?: string;
  /** The lines that follow a `COPY ... FROM stdin`. */
  readonly copied?: string;
}

const ROUTINE = /^CREATE\s+(?:OR\s+REPLACE\s+)?(?:FUNCTION|PROCEDURE)\b/i;
const COPY = /^COPY\s[^]+?\sFROM\s+stdin\b/i;

/** Comments, quoted texts, psql commands, words, and any other character. */
const TOKEN = new RegExp(
  [
    /--.*|\/\*[^]*?(?:\*\/|$)/,
    /e'(?:[^'\\]|\\[^])*'?|'[^']*'?|"[^"]*"?|(\$(?:[a-z_]\w*)?\$)[^]*?(?:\1|$)/,
    /\\.*|\w[\w$]*|[^]/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'iy',
);

export function statementsIn(text: string): Statement[] {
  const statements: Statement[] = [];
  let [sql, start, line, counted, depth, blocks] = ['', 0, 1, 0, 0, 0];
  const add = (more: Partial<Statement> = {}) => {
    line += lineAt(text.slice(counted, start), start) - 1;
    counted = start;
    if (sql.trim() !== '' || more.command) statements.push({ sql: sql.trim(), line, ...more });
    [sql, depth, blocks] = ['', 0, 0];
  };
  for (let at = 0; at < text.length;) {
    TOKEN.lastIndex = at;
    const [token] = TOKEN.exec(text) as RegExpExecArray;
    if (sql === '') start = at;
    at += token.length;
    if (token === '(' || token === ')') depth += token === '(' ? 1 : -1;
    // The body of `BEGIN ATOMIC` has semicolons outside any quotes.
    if (depth === 0 && /^(?:begin|case|end)$/i.test(token) && ROUTINE.test(sql)) {
      blocks += /^end/i.test(token) ? -1 : 1;
    }
    if (token.startsWith('\\')) add({ command: token.replace(/\s--.*/, '').replace(/;\s*$/, '') });
    else if (token === ';' && depth <= 0 && blocks <= 0) {
      const end = COPY.test(sql) ? text.indexOf('\n\\.', at) : -1;
      add(end < 0 ? {} : { copied: text.slice(text.indexOf('\n', at) + 1, end + 1) });
      if (end >= 0) at = end + 3;
    } else if (/^(?:--|\/\*)/.test(token)) sql &&= `${sql} `;
    else if (sql !== '' || token.trim() !== '') sql += token;
  }
  add();
  return statements;
}
