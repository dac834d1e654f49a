/** Validates what a user's `observe` returns. It runs several times per event. */
import { readRaftState } from '../../../invariants/index.ts';
import { Log } from '../../../protocols/common/index.ts';
import { noteOmittedDecisions, type LogView, type Observation } from '../../engine/index.ts';
import { attempt } from './calls.ts';

/** Validates an `Observation` and fills in defaults. `log` is required, but may be null. */
export function observationOf(module: string, found: unknown): Observation {
  if (typeof found !== 'object' || found === null) {
    throw new Error(`it returned ${shown(found)}, not an Observation`);
  }
  if (
    !('decided' in found) &&
    ('commitIndex' in found || Array.isArray(Reflect.get(found, 'log')))
  ) {
    const server = readRaftState(found as Readonly<Record<string, unknown>>);
    if (typeof server === 'string') throw new Error(server);
    if (!('appliedData' in found)) return server;
    const { lastApplied, appliedData } = found as Readonly<Record<string, unknown>>;
    return Object.assign(server, { lastApplied, appliedData });
  }
  const seen = withDefaults(found);
  expectNumber('epoch', seen.epoch);
  expectNumber('decided', seen.decided);
  expectNumber('applied', seen.applied);
  const { electorates, eligible, log } = seen;
  if (electorates !== undefined && !isListOfLists(electorates)) {
    throw new Error(`electorates is ${shown(electorates)}, not a list of lists of nodes`);
  }
  if (eligible !== undefined && !Array.isArray(eligible)) {
    throw new Error(`eligible is ${shown(eligible)}, not a list of nodes`);
  }
  // Schism's own log runs no code of the user.
  if (log !== null && !(log instanceof Log)) seen.log = guardedLog(module, log);
  if (isSilentOnDecisions(found)) noteOmittedDecisions(seen);
  return seen;
}

function isSilentOnDecisions({ decided, leads, log, quorum }: Partial<Observation>): boolean {
  return decided === undefined && (log !== null || (quorum !== undefined && leads === undefined));
}

type OwnObservation = { -readonly [Field in keyof Observation]: Observation[Field] };

/** Always a copy, because `observe` may return the state itself, which later events change. */
function withDefaults(found: Partial<Observation>): OwnObservation {
  const isComplete =
    found.role !== undefined &&
    found.epoch !== undefined &&
    found.leads !== undefined &&
    found.leader !== undefined &&
    found.decided !== undefined &&
    found.applied !== undefined;
  if (isComplete) return Object.assign({}, found) as OwnObservation;
  const defaults = { role: 'node', epoch: 0, leads: false, leader: null, decided: 0, applied: 0 };
  // A spread of two objects is many times slower.
  return Object.assign(defaults, found) as OwnObservation;
}

function expectNumber(field: string, value: unknown): void {
  if (!Number.isFinite(value)) throw new Error(`${field} is ${shown(value)}, not a number`);
}

function isListOfLists(value: unknown): boolean {
  if (!Array.isArray(value)) return false;
  for (let i = 0; i < value.length; i++) if (!Array.isArray(value[i])) return false;
  return true;
}

/**
 * Keeps the log's other properties, which invariants may read. The result does not inherit from the
 * log, because V8 takes microseconds to turn an object into a prototype.
 */
function guardedLog(module: string, log: LogView): LogView {
  const isLog = typeof log === 'object' && typeof log.termAt === 'function';
  if (!isLog || !Number.isFinite(log.firstIndex) || !Number.isFinite(log.lastIndex)) {
    throw new Error(`log is ${shown(log)}, neither null nor { firstIndex, lastIndex, termAt }`);
  }
  const termAt = (index: number): number => attempt(module, 'log.termAt', () => log.termAt(index));
  if (Object.getPrototypeOf(log) === Object.prototype) return { ...log, termAt };
  const checked = { firstIndex: log.firstIndex, lastIndex: log.lastIndex, termAt };
  return new Proxy(checked, {
    get: (_, field): unknown => Reflect.get(Object.hasOwn(checked, field) ? checked : log, field),
    has: (_, field) => field in log,
    getPrototypeOf: () => log,
  });
}

export function shown(value: unknown): string {
  if (typeof value === 'object' && value !== null) return Array.isArray(value) ? 'a list' : '{ … }';
  return typeof value === 'string' ? `"${value}"` : String(value);
}
