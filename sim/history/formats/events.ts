/** Converts the events of a log, in any notation, to a history in the types of vocabulary.ts. */
import { withoutDrains } from './drains.ts';
import { isKeyed, withKeys } from './keys.ts';
import { areTransactions, guessModel, otherNames, OWN_MODEL } from './models.ts';
import { objectInterpreter } from './objects.ts';
import { type Interpret, type LogEvent, pair } from './pairing.ts';
import { type FormatName, type Problem, type ReadHistory, unusable } from './problem.ts';
import { transactionInterpreter } from './transactions.ts';
import { objectOperations } from './object-operations.ts';

/** Models in which a read of null may mean that the result is unknown, as in Knossos. */
const registers: readonly string[] = ['register', 'cas-register', 'map'];

/** `asked` names the model, and overrides the one detected from the operations. */
export function readEvents(
  format: FormatName,
  all: readonly LogEvent[],
  problems: Problem[],
  asked?: string,
): ReadHistory {
  // An `info` event of a function that no client invokes is a fault, not an operation.
  const invoked = new Set(all.filter(({ type }) => type === 'invoke').map(({ f }) => f));
  const clients = all.filter(
    ({ type, f }) => type !== 'info' || invoked.size === 0 || invoked.has(f),
  );
  if (clients.length === 0 && problems.length === 0) {
    problems.push({ line: 1, message: 'no operation found: expected {:process … :type … :f …}' });
  }
  if (problems.length > 0) return unusable(format, problems);
  const hasKeys = asked !== OWN_MODEL && isKeyed(clients);
  const events = hasKeys ? withKeys(clients, problems) : clients;
  const model = asked ?? (hasKeys ? guessKeyed(events) : guessModel(events));
  const object = model === null ? null : objectOf(model);
  if (model === null || object === null) {
    const found = [...new Set(events.map(({ f }) => f))].join(', ');
    const message = `the operations (${found}) match no single model: name one with --model`;
    return unusable(format, [{ line: events[0]?.line ?? 1, message }]);
  }
  const isQueue = 'enqueue' in (objectOperations[object] ?? {});
  const paired = isQueue ? withoutDrains(events, problems) : events;
  const history = historyOf(paired, model, object, problems);
  const eventPositions = paired.map(({ position }) => position);
  problems.sort((a, b) => a.line - b.line);
  const isNullUnknown = registers.includes(object);
  // An event's place among those of the clients serves as its time.
  const final = events.findIndex(({ isFinal }) => isFinal === true);
  const quiescentAt = final < 0 ? null : final;
  const known = { model, object, isKeyed: hasKeys, isNullUnknown, quiescentAt };
  return { ...known, format, history, eventPositions, problems };
}

/** The object that checks a model, or null if logs cannot express the model. */
function objectOf(model: string): string | null {
  const object = model === 'bank' ? 'accounts' : (otherNames[model] ?? model);
  const isKnown =
    object in objectOperations || ['list-append', 'rw-register', OWN_MODEL].includes(object);
  return isKnown ? object : null;
}

/** Each key is a separate object, so keys must not make the model a map. */
function guessKeyed(events: readonly LogEvent[]): string | null {
  return guessModel(events.map((event) => ({ ...event, key: undefined })));
}

const asWritten: Interpret = ({ f, value = null, key }, completed) => {
  const input = { type: f, value, ...(key !== undefined && { key }) };
  if (completed?.type === 'ok') return { input, outcome: 'ok', output: completed.value ?? null };
  return { input, outcome: completed?.type === 'fail' ? 'fail' : 'info' };
};

function historyOf(
  events: readonly LogEvent[],
  model: string,
  object: string,
  problems: Problem[],
): ReadHistory['history'] {
  if (object === OWN_MODEL) return pair(events, asWritten, problems);
  const words = objectOperations[object];
  if (words === undefined) {
    const isOne = areTransactions(events);
    const transactions = isOne ? events.map((event) => ({ ...event, f: 'txn' })) : events;
    return pair(transactions, transactionInterpreter(object, model === 'multi-register'), problems);
  }
  const { interpret, done } = objectInterpreter(object, words);
  const history = pair(events, interpret, problems);
  done(problems);
  return history;
}
