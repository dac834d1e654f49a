/** The exits that real servers make by themselves, and which of them are held against a server. */
import type { ExitEffects, ExitLog } from '../../../engine/index.ts';
import type { Invariant, Monitor, TallyKey, World } from '../../../engine/index.ts';
import type { End, Process } from '../../machine/index.ts';
import type { PhaseState } from '../phases/state.ts';
import { causeOf, type Cause, type LastMoments } from './cause.ts';
import { probesOf, hasHadFault, type RunningServer } from './running.ts';

interface ServerExit extends Cause {
  readonly program: string;
  readonly server: RunningServer;
  readonly isExpected: boolean;
}
type Logged = ExitLog<ServerExit>;

/** A server may close its files between an error and its exit. */
const JUST_NOW_MS = 100;
/** Go writes a stack in many small parts, and so in many steps. */
const LAST_TICKS = 1000;
const SIGTERM = 143;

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
  effects.noteExit?.({ ...cause, program, server, isExpected });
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

export function excuseOf(logged: Logged): Excuse | null {
  const { kind, text, details, isOnDiskError, isExpected, server } = logged.exit;
  const whole = [text, withoutNumbers(text), ...details].join('\n');
  if (server.known.some((part) => whole.includes(part))) return 'known';
  if (kind === 'fault') return null;
  if (isExpected) return 'expected';
  if (isOnDiskError) return 'disk error';
  return isDamaged(logged) ? 'damaged disk' : null;
}

export const exitCounts = (world: World): (readonly [TallyKey, number])[] =>
  exitsIn(world).map((one) => {
    const [{ program, text }, excuse] = [one.exit, excuseOf(one)];
    const cause = withoutNumbers(text) + (excuse === null ? '' : ` (${excuse})`);
    return [`coded exit ${program} ${cause}`, 1];
  });

/** The witness keeps a shrink from turning one crash into another. */
export function evidenceOf({ exit: { text, details, server }, event }: Logged) {
  const facts = [{ text: details.join('\n') || text, node: server.node.host, event }];
  return { facts, witness: withoutNumbers(text) };
}

const isCrash = (one: Logged): boolean =>
  one.exit.server.isUnderTest && ['fault', 'abort'].includes(one.exit.kind) && !excuseOf(one);

const crashes: Monitor = {
  afterEvent(world: World, node: number) {
    if (world.exits?.event !== world.eventIndex) return null;
    // Servers also panic at a wrong setting, so the start-up reports this as a failed start.
    const isFirstStart = (world.nodes[node]?.state as PhaseState | null)?.phase === 'starting';
    if (isFirstStart && !hasHadFault(world)) return null;
    const crash = exitsIn(world).find(isCrash);
    if (crash === undefined) return null;
    const { server, text } = crash.exit;
    return { message: `${server.node.host} ${text}`, ...evidenceOf(crash) };
  },
  fork: () => crashes,
};

export const noCrash: Invariant = {
  id: 'servers/no-crash',
  title: 'a server under test does not panic, fail an assertion or die of a signal',
  source: 'the option under_test',
  create: () => crashes,
};
