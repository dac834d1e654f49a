/** Runs the search command without a terminal, and words its outcome for a test. */
import { existsSync, readFileSync } from 'node:fs';
import { ExitCode, UsageError } from '../cli/exit.ts';
import { keptText } from '../cli/kept-files.ts';
import { catalogueOf, retold } from '../cli/retold.ts';
import { searchCommand } from '../cli/search-command.ts';
import { silentSession, type Session } from '../cli/session.ts';
import { taleText } from '../cli/tale.ts';
import { hint } from '../scenario/index.ts';
import type { Searched, SearchOptions } from './search.ts';

const known: readonly string[] = ['runs', 'time', 'seed', 'jobs', 'out'];

/** The result; a text where the test has to fail. */
export async function searched(file: string, options: SearchOptions): Promise<Searched | string> {
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  const unknown = given.map(([name]) => name).filter((name) => !known.includes(name));
  if (unknown.length > 0) {
    return unknown.map((name) => `search has no option "${name}"${hint(name, known)}`).join('\n');
  }
  const asked = Object.fromEntries(given.map(([name, value]) => [name, String(value)]));
  const flags = { jobs: '1', strategy: 'portfolio', polish: '1', json: true, ...asked };
  const notes: string[] = [];
  const printed: string[] = [];
  const session = silentSession(notes, printed);
  try {
    const code = await searchCommand(file, flags, session);
    const result = JSON.parse(printed.join('')) as Searched;
    if (code === ExitCode.ok) return result;
    return `${file}: ${await failureOf(result, session)}${notes.join('')}`;
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}

async function failureOf({ found, runs, seed }: Searched, session: Session): Promise<string> {
  if (found === null) return `what it expects was not shown in ${runs} runs of seed ${seed}\n`;
  const { invariant, message, trace } = found;
  const head = `${invariant} is violated (seed ${seed}): ${message}\n`;
  if (trace === null) return head;
  const bytes = readFileSync(trace);
  const tale = retold(bytes, await catalogueOf(bytes));
  const page = trace.replace(/msgpack$/, 'html');
  const kept = keptText({ trace, scenario: null, page: existsSync(page) ? page : null }, session);
  return [head, ...(tale === null ? [] : [taleText(tale, session)]), kept].join('\n');
}
