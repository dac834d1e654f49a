/** Runs the search command without a terminal, and words its outcome for a test. */
import { existsSync, readFileSync } from 'node:fs';
import { ExitCode, silentSession, UsageError, type Session } from '../cli/terminal/index.ts';
import { keptText } from '../cli/searching/index.ts';
import { catalogueOf, retold, taleText } from '../report/index.ts';
import { searchCommand } from '../cli/search/command.ts';
import { hint } from '../scenario/index.ts';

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

/** The budget of a search; each field is the flag of `schism search` with the same name. */
export interface SearchOptions {
  /** How many runs at most. Default 20,000; with `time`, no limit. */
  readonly runs?: number;
  /** How long at most, such as `30s`; what is found then depends on the machine. */
  readonly time?: string;
  /** Overrides the seed of the scenario. */
  readonly seed?: number | string;
  /** Worker threads; the result is the same for any number. Default 1. */
  readonly jobs?: number;
  /** Where trace, scenario and page of a violation go. Default `out/`. */
  readonly out?: string;
}

/** A search that ended as its scenario expects. */
export interface Searched {
  readonly seed: string;
  readonly runs: number;
  readonly events: number;
  /** The violation that the scenario expects; null where it expects none. */
  readonly found: {
    readonly invariant: string;
    readonly message: string;
    readonly trace: string | null;
  } | null;
}
