/** The exits that real servers make by themselves, and which of them are held against a server. */
import { hasLostSyncedData } from '../../../../invariants/index.ts';
import { accepts, runFact, withoutValues } from '../../../engine/index.ts';
import type { ExitEffects, ExitLog, Finding, Invariant, Monitor } from '../../../engine/index.ts';
import type { RunFact, World } from '../../../engine/index.ts';
import { crashKey, STACK_HEADING } from '../checks/crash-key.ts';
import type { End, Process } from '../../machine/index.ts';
import type { PhaseState } from '../phases/state.ts';
import { abortIn } from './abort-reason.ts';
import { causeOf, type Cause, type LastMoments } from './cause.ts';
import { probesOf, hasHadFault, type RunningServer } from './running.ts';

interface ServerExit extends Cause {
  readonly program: string;
  readonly server: RunningServer;
  readonly isExpected: boolean;
  readonly key: string;
  /** What version 0.6.0 said, if that lacked the reason. Stored failures have that key. */
  readonly former?: Pick<ServerExit, 'key' | 'text'>;
  /** How its handler of a fatal signal has ended it. Files up to 0.7.0 have that as the crash. */
  readonly ofHandler?: ServerExit;
}
type Logged = ExitLog<ServerExit>;

/** A server may close its files between an error and its exit. */
const JUST_NOW_MS = 100;
/** Go writes a stack in many small parts, and so in many steps. */
const LAST_TICKS = 1000;
/** A server may log a stack and its shutdown after the reason for its exit. */
const REASON_LINES = 30;
const SIGTERM = 143;
/** SIGILL, SIGTRAP and SIGABRT, with which code ends itself. */
const ABORTS = [132, 133, 134];

export function noteExit(
  { life, program, isStopping }: { life: Process; program: string; isStopping?: true },
  server: RunningServer,
  end: End,
  effects: ExitEffects,
): void {
  if (isStopping && (end.code === 0 || end.code === SIGTERM)) return;
  const ticks = life.ticks?.() ?? [];
  const exit = exitAfter(
    ticks.map((tick) => momentOf(tick)),
    end,
    program,
    server,
  );
  const { crash } = life.lastTick;
  if (crash === undefined) return effects.noteExit?.(exit);
  const at = ticks.findLastIndex(({ outputs }) => outputs.saidBeforeSignal !== undefined);
  const untilSignal = ticks
    .slice(0, at + 1)
    .map((tick, i) => momentOf(tick, i === at ? tick.outputs.saidBeforeSignal : undefined));
  const own = exitAfter(untilSignal, crash, program, server);
  // Without symbols, only the handler's report may say where it has happened.
  const details = own.place === undefined ? [...own.details, ...exit.details] : own.details;
  effects.noteExit?.({ ...own, details: [...new Set(details)], ofHandler: exit });
}

/** What a server has done in one tick, as far as it explains an exit. */
interface Moment {
  readonly ms: number;
  readonly said: readonly string[];
  readonly hasDiskError: boolean;
  readonly listens: boolean;
}

type ServerTick = ReturnType<NonNullable<Process['ticks']>>[number];

/** `lines`: how many of its lines count. */
function momentOf({ moment, outputs, servers }: ServerTick, lines?: number): Moment {
  const { said, hasDiskError } = outputs;
  const counted = lines === undefined ? said : said.slice(0, lines);
  return { ms: moment.steady, said: counted, hasDiskError, listens: servers.size > 0 };
}

function exitAfter(
  ticks: readonly Moment[],
  end: End,
  program: string,
  server: RunningServer,
): ServerExit {
  const said = ticks.slice(-LAST_TICKS).flatMap((tick) => tick.said);
  const lastMs = ticks.at(-1)?.ms ?? 0;
  const agoMs = lastMs - (ticks.findLast(({ hasDiskError }) => hasDiskError)?.ms ?? -Infinity);
  const diskError: LastMoments['diskError'] =
    agoMs <= JUST_NOW_MS ? 'just now' : agoMs < Infinity ? 'earlier' : 'never';
  const lines = said.filter((line) => line.trim() !== '');
  const isEarly = probesOf(server)?.length !== 0 && ticks.every(({ listens }) => !listens);
  const cause = causeOf({ end, lines, diskError, isEarly });
  // An orderly shutdown may log many lines after its reason.
  const reasons = [cause.text, ...(cause.kind === 'abort' ? [] : lines)].join('\n');
  const { expectedExit } = server.definition;
  const isExpected = expectedExit !== undefined && reasons.search(expectedExit) >= 0;
  const printed = cause.kind === 'error' ? lines.slice(-REASON_LINES) : cause.details;
  // Without a report of its runtime, what a server has logged before a signal says nothing.
  const isSilent = cause.kind !== 'error' && !cause.text.includes(': ');
  const key = `${program}: ${crashKey(isSilent ? [] : printed, cause.text)}`;
  const exit = { ...cause, program, server, isExpected, key };
  const lastWords = ticks
    .filter(({ ms }) => ms >= lastMs - JUST_NOW_MS)
    .map((tick) => tick.said.filter((line) => line.trim() !== ''))
    .filter(({ length }) => length > 0);
  const lacksReason = isSilent && cause.kind !== 'success' && lastWords.length > 0;
  return lacksReason ? withLastWords(exit, end, lastWords) : exit;
}

/** For a fatal signal that no known runtime has reported. */
function withLastWords(exit: ServerExit, end: End, ticks: readonly string[][]): ServerExit {
  const { program, key, text, details, place, server } = exit;
  const { reason, printed } = abortIn(ticks);
  const hasStack = details[0]?.endsWith(STACK_HEADING) === true;
  const longer = printed.length > details.length ? printed : details;
  const shown = { ...exit, details: hasStack ? [...printed, ...details] : longer };
  if (reason === undefined || !ABORTS.includes(end.code)) return shown;
  const where = place === undefined ? '' : ` in ${place}`;
  const { expectedExit } = server.definition;
  return {
    ...shown,
    text: `${text}: ${reason}`,
    key: `${program}: ${withoutValues(reason)}${where}`,
    isExpected: exit.isExpected || (expectedExit !== undefined && reason.search(expectedExit) >= 0),
    former: { key, text },
  };
}

/** The latest first. */
export function exitsIn({ exits = null }: World): Logged[] {
  const all: Logged[] = [];
  for (let one = exits as Logged | null; one !== null; one = one.before) all.push(one);
  return all;
}

/** A server whose disk lacks what it had synced is right to stop. */
function isDamaged({ struck, exit }: Logged): boolean {
  return hasLostSyncedData(struck, exit.server.node.host);
}

/** Times, addresses and indexes differ from run to run. */
const withoutNumbers = (text: string): string =>
  text.replaceAll(/(?<!with code )\b(?:0x)?(?=[a-f]*\d)[\da-f]+\b/g, '#');

type Excuse = 'known' | 'expected' | 'disk error' | 'damaged disk';

/** The entries of `known` that let the run go on after this exit, by index. */
function entriesFor({ config }: World, logged: Logged): number[] {
  return (config.known ?? []).flatMap((entry, index) =>
    entry.continue === true &&
    accepts(entry, noCrash.id, findingOf(logged), logged.exit.program, logged.struck)
      ? [index]
      : [],
  );
}

export function excuseOf(world: World, logged: Logged): Excuse | null {
  const { kind, isOnDiskError, isExpected } = logged.exit;
  if (entriesFor(world, logged).length > 0) return 'known';
  if (kind === 'fault') return null;
  if (isExpected) return 'expected';
  if (isOnDiskError) return 'disk error';
  return isDamaged(logged) ? 'damaged disk' : null;
}

export function exitCounts(world: World): (readonly [RunFact, number])[] {
  const exits = exitsIn(world);
  const facts = exits.map((one): RunFact => {
    const { program, text } = one.exit;
    const excuse = excuseOf(world, one);
    const note = excuse === null ? '' : ` (${excuse})`;
    return runFact('server-exit', `${program} ${withoutNumbers(text)}${note}`);
  });
  const entries = new Set(exits.flatMap((one) => entriesFor(world, one)));
  for (const index of entries) facts.push(runFact('known-entry', index));
  return facts.map((fact) => [fact, 1]);
}

export function evidenceOf({ exit, event }: Logged): Omit<Finding, 'message'> {
  const { text, details, server, key, ofHandler } = exit;
  const facts = [{ text: details.join('\n') || text, node: server.node.host, event }];
  // Stored traces compare the witness, so it stays that of the first version.
  const earlier = ofHandler ?? exit;
  const witness = withoutNumbers((earlier.former ?? earlier).text);
  const stack = textsOf(exit).join('\n');
  const aliases = [ofHandler?.key, earlier.former?.key]
    .filter((one): one is string => one !== undefined && one !== key)
    .map((one) => ({ key: one }));
  return { facts, witness, key, stack, aliases };
}

/** What the `message` of an entry of `known` may be a part of. */
function textsOf({ text, details }: ServerExit): string[] {
  return [text, withoutNumbers(text), ...details];
}

function findingOf(logged: Logged): Finding {
  const { server, text } = logged.exit;
  return { message: `${server.node.host} ${text}`, ...evidenceOf(logged) };
}

const isCrash = (world: World, one: Logged): boolean =>
  one.exit.server.isUnderTest &&
  ['fault', 'abort'].includes(one.exit.kind) &&
  !excuseOf(world, one);

const crashes: Monitor = {
  afterEvent(world: World, node: number) {
    if (world.exits?.event !== world.eventIndex) return null;
    // Servers also panic at a wrong setting, so the start-up reports this as a failed start.
    const isFirstStart = (world.nodes[node]?.state as PhaseState | null)?.phase === 'starting';
    if (isFirstStart && !hasHadFault(world)) return null;
    const crash = exitsIn(world).find((one) => isCrash(world, one));
    return crash === undefined ? null : findingOf(crash);
  },
  fork: () => crashes,
};

export const noCrash: Invariant = {
  id: 'servers/no-crash',
  title: 'a server under test does not panic, fail an assertion or die of a signal',
  source: 'the option under_test',
  canContinue: true,
  create: () => crashes,
};
