/** Detects the model of a log, and maps other tools' model names to Schism's. */
import type { LogEvent } from './pairing.ts';
import { elementsOf, isNil, microOperations } from './values.ts';

/** Stands for a user's model, which gets the operations as the file has them. */
export const OWN_MODEL = 'own';

/** Model names of Knossos, Jepsen and Maelstrom, and the object that each stands for. */
export const otherNames: Readonly<Record<string, string>> = {
  'set-full': 'set',
  'g-set': 'set',
  broadcast: 'set',
  'g-counter': 'counter',
  'pn-counter': 'counter',
  'total-queue': 'unordered-queue',
  kv: 'append-string',
  'fifo-queue': 'queue',
  'multi-register': 'rw-register',
  'long-fork': 'rw-register',
  'lin-kv': 'cas-register',
  'txn-list-append': 'list-append',
  'txn-rw-register': 'rw-register',
};

/** The default consistency of these names, where it is weaker than the object's strongest. */
export const promises: Readonly<Record<string, string>> = {
  'long-fork': 'snapshot-isolation',
  'total-queue': 'eventual',
  'set-full': 'eventual',
  'g-set': 'eventual',
  broadcast: 'eventual',
  'g-counter': 'eventual',
  'pn-counter': 'eventual',
};

/** Whether all client operations are lists of steps, regardless of `:f`. */
export function areTransactions(events: readonly LogEvent[]): boolean {
  const given = events.filter(({ type, value }) => type !== 'info' && !isNil(value));
  const isOne = ({ f, value }: LogEvent): boolean =>
    microOperations(value) !== null && (f === 'txn' || (value as unknown[]).length > 0);
  return events.some(({ f }) => f === 'txn') || (given.length > 0 && given.every(isOne));
}

/** Detects the model from the operations. Null if it is ambiguous. */
export function guessModel(events: readonly LogEvent[]): string | null {
  if (areTransactions(events)) return guessTransactions(events);
  const names = new Set(events.map(({ f }) => f));
  const has = (...all: string[]): boolean => all.some((name) => names.has(name));
  if (has('get', 'put', 'append')) return 'append-string';
  // FIFO order is required only if the user names that model.
  if (has('enqueue', 'dequeue', 'drain')) return 'unordered-queue';
  if (has('acquire', 'release')) return 'mutex';
  if (has('transfer', 'balances')) return 'bank';
  if (has('broadcast')) return 'broadcast';
  if (has('generate')) return 'unique-ids';
  if (has('remove', 'contains')) return 'set';
  if (has('write', 'cas')) {
    return events.some(({ key }) => key !== undefined) ? 'map' : 'cas-register';
  }
  const read = events.find(({ f, type, value }) => f === 'read' && type === 'ok' && !isNil(value));
  if (has('add') && read !== undefined) {
    return elementsOf(read.value ?? null) === null ? 'counter' : 'set';
  }
  if (!has('read') || has('add')) return null;
  // Without updates, only the results of reads reveal the model.
  if (typeof read?.value !== 'object') return 'cas-register';
  return elementsOf(read.value) === null ? 'bank' : 'set';
}

/** Assumes lists, unless there is a write or a read of something other than a list. */
function guessTransactions(events: readonly LogEvent[]): string {
  const steps = events.flatMap(({ value }) => microOperations(value) ?? []);
  if (steps.some(([f]) => f === 'append')) return 'list-append';
  const isRegister = steps.some(
    ([f, , value]) => f === 'w' || (f === 'r' && value !== null && !Array.isArray(value)),
  );
  if (!isRegister) return 'list-append';
  return events.some(isOfKnossos) ? 'multi-register' : 'rw-register';
}

/** Knossos writes `read` and `write` in full. There, a read of nil carries no information. */
function isOfKnossos({ value }: LogEvent): boolean {
  if (microOperations(value) === null) return false;
  const [[name] = []] = value as readonly (readonly unknown[])[];
  return typeof name === 'string' && /^:?(read|write)$/.test(name);
}
