/** The exits that real servers make by themselves, and which of them are held against a server. */
import { accepts, withoutValues, type Finding } from '../../../engine/index.ts';
import { crashKey } from '../checks/crash-key.ts';
import type { ExitEffects, ExitLog } from '../../../engine/index.ts';
import type { Invariant, Monitor, TallyKey, World } from '../../../engine/index.ts';
import type { End, Process } from '../../machine/index.ts';
import type { PhaseState } from '../phases/state.ts';
import { abortIn } from './abort-reason.ts';
import { causeOf, STACK_HEADING, type Cause, type LastMoments } from './cause.ts';
import { probesOf, hasHadFault, type RunningServer } from './running.ts';

interface ServerExit extends Cause {
  readonly program: string;
  readonly server: RunningServer;
  readonly isExpected: boolean;
  readonly key: string;
  /** What version 0.6.0 said, if that lacked the reason. Stored entries still match it. */
  readonly former?: Pick<ServerExit, 'key' | 'text'>;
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
  const said = ticks.slice(-LAST_TICKS).flatMap(({ outputs }) => outputs.said);
  const failedMs = ticks.findLast(({ outputs }) => outputs.hasDiskError)?.moment.steady;
  const agoMs = (ticks.at(-1)?.moment.steady ?? 0) - (failedMs ?? -Infinity);
  const diskError: LastMoments['diskError'] =
    agoMs <= JUST_NOW_MS ? 'just now' : agoMs < Infinity ? 'earlier' : 'never';
  const lines = said.filter((line) => line.trim() !== '');
  const isEarly =
    probesOf(server)?.length !== 0 && ticks.every(({ servers }) => servers.size === 0);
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
  const sinceMs = (ticks.at(-1)?.moment.steady ?? 0) - JUST_NOW_MS;
  const lastWords = ticks
    .filter(({ moment }) => moment.steady >= sinceMs)
    .map(({ outputs }) => outputs.said.filter((line) => line.trim() !== ''))
    .filter(({ length }) => length > 0);
  const lacksReason = isSilent && cause.kind !== 'success' && lastWords.length > 0;
  effects.noteExit?.(lacksReason ? withLastWords(exit, end, lastWords) : exit);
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

/** After these, a disk lacks what the server had synced, and to stop is right. */
const DAMAGE = new Set<unknown>(['wipe', 'destroy', 'corrupt', 'corrupt-entry', 'lying-fsync']);

function isDamaged({ struck, exit }: Logged): boolean {
  for (let link = struck; link !== null; link = link.before) {
    const { done } = link;
    const isHit = [done['nodes']].flat().includes(exit.server.node.host);
    if (isHit && Object.values(done).some((value) => DAMAGE.has(value))) return true;
  }
  return false;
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

export function exitCounts(world: World): (readonly [TallyKey, number])[] {
  const exits = exitsIn(world);
  const marks = exits.map((one): TallyKey => {
    const { program, text } = one.exit;
    const excuse = excuseOf(world, one);
    return `coded exit ${program} ${withoutNumbers(text)}${excuse === null ? '' : ` (${excuse})`}`;
  });
  const entries = new Set(exits.flatMap((one) => entriesFor(world, one)));
  for (const index of entries) marks.push(`coded known ${index}`);
  return marks.map((mark) => [mark, 1]);
}

export function evidenceOf({ exit, event }: Logged): Omit<Finding, 'message'> {
  const { text, details, server, key, former } = exit;
  const facts = [{ text: details.join('\n') || text, node: server.node.host, event }];
  const witness = withoutNumbers(former?.text ?? text);
  const stack = [text, withoutNumbers(text), ...details].join('\n');
  return { facts, witness, key, stack, ...(former && { formerKey: former.key }) };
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
