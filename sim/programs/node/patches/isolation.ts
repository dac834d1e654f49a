/**
 * A program's changes to shared prototypes and modules are in place only during its own ticks.
 * Scanning for changes costs as much as many ticks. So it is done after a program's first ticks and
 * at the end of each run. Only a program that is known to make changes is scanned after every tick.
 */
import { EventEmitter } from 'node:events';
import { getDefaultHighWaterMark, setDefaultHighWaterMark } from 'node:stream';
import type { Running } from '../inside/running.ts';
import { runtime } from '../runtime.ts';
import { acceptChanges, exchange, undoChanges, type Patch } from './watched.ts';

/** The tick that evaluates the program's entry file, or any later one. */
type Kind = 'start' | 'later';
/** The number of ticks of each kind that are still to be checked. */
type Checks = Record<Kind, number>;

/** Settings that Node keeps in variables: the two high-water marks, and the limit of listeners. */
type Settings = readonly [bytes: number, objects: number, listeners: number];

interface Changes {
  readonly patches: Patch[];
  /** The number of patches of its shared packages that it has taken over. */
  inherited: number;
  settings: Settings;
  hostSettings: Settings;
  kind: Kind;
}

/** The defaults of Node on Linux. On Windows a writer buffers less. */
const DEFAULTS: Settings = [65_536, 16, 10];

const changes = new WeakMap<Running, Changes>();
const checks = new WeakMap<object, Checks>();
/** The processes that have run a tick since the last check. */
const unchecked = new Set<Running>();
let isIsolated = false;
/** False until the simulator next awaits something, because only then can the user's test run. */
let mayHostHaveRun = true;

function changesOf(it: Running): Changes {
  let own = changes.get(it);
  if (own === undefined) {
    own = { patches: [], inherited: 0, settings: DEFAULTS, hostSettings: DEFAULTS, kind: 'start' };
    changes.set(it, own);
  }
  return own;
}
function checksOf({ startOptions }: Running): Checks {
  const program = startOptions.shared ?? startOptions;
  if (!checks.has(program)) checks.set(program, { start: 5, later: 50 });
  return checks.get(program) as Checks;
}

function exchangeSettings(wanted: Settings): Settings {
  const bytes = getDefaultHighWaterMark(false);
  const objects = getDefaultHighWaterMark(true);
  const listeners = EventEmitter.defaultMaxListeners;
  if (bytes === wanted[0] && objects === wanted[1] && listeners === wanted[2]) return wanted;
  setDefaultHighWaterMark(false, wanted[0]);
  setDefaultHighWaterMark(true, wanted[1]);
  EventEmitter.defaultMaxListeners = wanted[2];
  return [bytes, objects, listeners];
}

function addPatches(own: Changes, patches: readonly Patch[]): void {
  for (const patch of patches) {
    const known = own.patches.find(({ owner, key }) => owner === patch.owner && key === patch.key);
    if (known === undefined) own.patches.push({ ...patch });
    else known.other = patch.other;
  }
}

/** The process whose changes are in place. */
let entered: Running | null = null;

export function enter(it: Running): void {
  if (entered !== null) leave(entered);
  entered = it;
  const own = changesOf(it);
  // Otherwise the changes of a restart are also attributed to the processes that ran before it.
  if (own.kind === 'start' && unchecked.size > 0 && checksOf(it).start > 0) check('later');
  const keeper = it.startOptions.shared?.keeper ?? it;
  if (keeper !== it) {
    const { patches, settings } = changesOf(keeper);
    if (own.kind === 'start') own.settings = settings;
    if (own.inherited < patches.length) addPatches(own, patches.slice(own.inherited));
    own.inherited = patches.length;
  }
  for (const patch of own.patches) exchange(patch);
  own.hostSettings = exchangeSettings(own.settings);
}

export function leave(it: Running, isChecked = false): void {
  const own = changesOf(it);
  const { kind } = own;
  entered = null;
  own.kind = 'later';
  own.settings = exchangeSettings(own.hostSettings);
  for (const patch of own.patches) exchange(patch);
  if (it.startOptions.isStandIn === true && !isChecked) return;
  runtime.claimGlobals(it);
  unchecked.add(it);
  if (isChecked || it === it.startOptions.shared?.keeper || checksOf(it)[kind]-- > 0) check(kind);
}

/** Attributes the changes since the last check to the processes that may have made them. */
function check(kind: Kind): void {
  const patches = undoChanges();
  for (const it of patches.length > 0 ? unchecked : []) {
    addPatches(changesOf(it), patches);
    if (it === it.startOptions.shared?.keeper) continue;
    checksOf(it).start = Infinity;
    if (kind === 'later' || unchecked.size > 1) checksOf(it).later = Infinity;
  }
  unchecked.clear();
}

/** Undoes the programs' latest changes, so that the host can make its own in the midst of a run. */
export function checkChanges(): void {
  if (unchecked.size > 0) check('later');
}

/** Evaluates a shared file during a tick. Its changes apply to all processes that share it. */
export function asKeeper(keeper: Running, work: () => void): void {
  const it = entered;
  if (it === null || it === keeper) return work();
  const { kind } = changesOf(it);
  leave(it, true);
  enter(keeper);
  try {
    work();
  } finally {
    enter(it);
    changesOf(it).kind = kind;
  }
}

/** All ticks run inside this call. Afterwards the shared objects are as the host left them. */
export function isolated<Result>(work: () => Result): Result {
  if (isIsolated) return work();
  if (mayHostHaveRun) acceptChanges();
  isIsolated = true;
  try {
    return work();
  } finally {
    isIsolated = false;
    if (entered !== null) leave(entered);
    checkChanges();
    if (mayHostHaveRun) void Promise.resolve().then(() => (mayHostHaveRun = true));
    mayHostHaveRun = false;
  }
}
