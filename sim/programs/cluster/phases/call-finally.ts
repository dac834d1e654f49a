/**
 * Calls `finally` with the stand-ins of a finished run, and turns what it throws into a finding.
 */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inspect, stripVTControlCharacters } from 'node:util';
import {
  NotSimulatedError,
  type Fact,
  type Finding,
  type World,
  narrowedKey,
  withoutValues,
  latestBug,
  throwBugSince,
} from '../../../engine/index.ts';
import { hostNames, type ProgramsConfig } from '../../../scenario/index.ts';
import { isOnLinux } from '../../linux/index.ts';
import { differencesIn, statementIn, type Thrown } from '../../machine/differences.ts';
import { assertionText, hasGeneratedMessage, textOfDifference } from '../checks/assertions.ts';
import { programOn, programStates } from '../protocol.ts';
import { executableView } from '../servers/view.ts';
import { StandInFork, QuestionError } from './ask.ts';
import { judgeResult, type Judged } from './final-result.ts';
import { httpView } from './http-view.ts';
import { serverOf } from './processes.ts';
import { strict, viewOf, type StandInView } from './views.ts';

/** TypeScript cannot know the names in a Compose file. These need no check for `undefined`. */
type UsualName =
  | 'postgres'
  | 'db'
  | 'database'
  | 'redis'
  | 'cache'
  | 'maildev'
  | 'mailhog'
  | 'mailpit'
  | 'minio';

/** Like parsed JSON, a noted value is untyped. */
type Noted = ReturnType<typeof JSON.parse>;

/**
 * What `finally` gets: each stand-in under its host name, and the values that clients recorded with
 * `note`.
 */
export type FinalTools<Name extends string = string> = Readonly<
  Record<Name | `${Name}-${number}`, StandInView> &
    Record<string extends Name ? UsualName : never, StandInView>
> & { readonly noted: <Value = Noted>(name: string) => Value[] };

export type Finally = (tools: FinalTools) => unknown;

export interface Called extends Judged {
  /** The names for which `noted` had no value. */
  readonly unnoted: readonly string[];
}

const NOT_OBSERVED =
  'To check what a program knows, let it write that to a store, or use an `eventually` rule';

/** Rejects if the test itself has a mistake. */
export async function callFinally(
  check: Finally,
  world: World,
  programs: ProgramsConfig,
): Promise<Called> {
  const unnoted = new Set<string>();
  const noted = (name: string) => {
    const reports = programStates(world).flatMap((state) => state.reports?.since(0) ?? []);
    const notes = reports.filter(([kind, text]) => kind === 'note' && text === name);
    if (notes.length === 0) unnoted.add(name);
    // Strict comparisons and `sort` need a copy that belongs to this realm and is not frozen.
    return notes.map(([, , value]) => JSON.parse(JSON.stringify(value ?? null)) as unknown);
  };
  const answers = new Set<unknown>();
  const tools = new Proxy<Record<string | symbol, unknown>>(
    { ...viewsIn(world, programs, answers), noted },
    {
      get(all, name) {
        // `await` reads `then` of whatever `finally` returns.
        if (name in all || name === 'then' || typeof name === 'symbol') return all[name];
        const lack = `its argument has no ${name}, only ${Object.keys(all).join(', ')}`;
        const isOwnProgram = Object.hasOwn(programs, name) && !(`${name}-1` in all);
        throw new QuestionError(isOwnProgram ? `${lack}. ${NOT_OBSERVED}` : lack);
      },
    },
  );
  const mark = latestBug();
  try {
    const result = await check(tools as FinalTools);
    return { ...judgeResult(result, answers), unnoted: [...unnoted] };
  } catch (error) {
    const isMistake = error instanceof QuestionError || nameOf(error) === 'ReferenceError';
    if (isMistake || error instanceof NotSimulatedError) throw error;
    return { finding: findingOf(error), unnoted: [...unnoted] };
  } finally {
    throwBugSince(mark);
  }
}

/** `answers` gets what their methods return. */
function viewsIn(
  world: World,
  programs: ProgramsConfig,
  answers: Set<unknown>,
): Record<string, object> {
  const views = Object.entries(programs).flatMap(([name, config]) =>
    hostNames({ [name]: config }).flatMap((host) => {
      if (config.run === 'http') {
        const node = world.nodes[world.nodeIds.indexOf(host)];
        return [[host, strict(httpView(node), host, answers)] as const];
      }
      // A peer answers for a machine that was destroyed.
      const indexes = [host, ...(world.config.peersOf?.(host) ?? [])].map((id) =>
        world.nodeIds.indexOf(id),
      );
      const index = indexes.find((one) => world.nodes[one]?.state) ?? -1;
      const life = programOn(world.nodes[index])?.life;
      const asking = () => {
        const fork = new StandInFork(world, index);
        return fork.ask.bind(fork);
      };
      const view =
        life && isOnLinux(life)
          ? executableView(world, index, serverOf(life))
          : viewOf(config.run, asking);
      return view === null ? [] : [[host, strict(view, host, answers)] as const];
    }),
  );
  return Object.fromEntries(views);
}

/** Under Jest an error comes from another realm, so `instanceof` does not work. */
const nameOf = (error: unknown) => (Object(error) as Partial<Error>).name;

const LONGEST = 1000;
const MOST_LINES = 20;

function findingOf(error: unknown): Finding {
  const thrown = Object(error) as Thrown;
  const text = stripVTControlCharacters(thrown.message ?? String(error)).slice(0, LONGEST);
  const [first = '', ...more] = text.split('\n').filter((line) => line.trim() !== '');
  // Vitest shortens the values in its message; Jest and node:assert print them on further lines.
  const shown = (value: unknown) =>
    (typeof value === 'string'
      ? value.replaceAll(/\s+/g, ' ')
      : inspect(value, { breakLength: Infinity, depth: 4 })
    ).slice(0, LONGEST);
  const hasValues = more.length === 0 && 'actual' in thrown && thrown.expected !== undefined;
  const values = hasValues
    ? [`actual: ${shown(thrown.actual)}`, `expected: ${shown(thrown.expected)}`]
    : more.slice(0, MOST_LINES);
  const place = placeOf(thrown.stack ?? '');
  const texts = [...values, place === null ? '' : `finally fails at ${place}`];
  const facts = texts.filter((one) => one !== '').map((one): Fact => ({ text: one }));
  const source = place === null ? [] : linesFrom(place);
  const message = assertionText(thrown, first, source[0] ?? '');
  // A message that the assertion library has made up consists of values.
  const key = (hasGeneratedMessage(thrown, first) && statementIn(source)) || withoutValues(first);
  const whole = {
    message: message ?? first,
    facts,
    key,
    ...(place !== null && { witness: place }),
  };
  // Each kind of difference is a failure of its own, so that an accepted one hides no other.
  const [main, ...others] = differencesIn(thrown, statementIn(source)).map((difference, i) => ({
    ...whole,
    ...(i > 0 && message !== null && { message: textOfDifference(difference, source[0] ?? '') }),
    key: narrowedKey(key, [difference.kind]),
    aliases: [{ key }],
  }));
  return main === undefined ? whole : { ...main, others };
}

/** Empty if the file cannot be read, as for evaluated code. */
function linesFrom(place: string): string[] {
  const [, file = '', line] = /^(.*):(\d+)$/.exec(place) ?? [];
  try {
    return readFileSync(file, 'utf8')
      .split('\n')
      .slice(Number(line) - 1);
  } catch {
    return [];
  }
}

/** The first frame in the user's own files: `api.test.ts:12`. */
function placeOf(stack: string): string | null {
  for (const [, name = '', line] of stack.matchAll(/^ +at (?:.*\()?(.+?):(\d+):\d+\)?$/gm)) {
    if (/node_modules|^node:|^async /.test(name)) continue;
    const path = name.startsWith('file:///') ? fileURLToPath(name) : name;
    return `${relative('.', path).replaceAll('\\', '/')}:${line}`;
  }
  return null;
}
