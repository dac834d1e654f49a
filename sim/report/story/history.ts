/** The operations of a history's violation: those in conflict, and the others on their keys. */
import type { Fact, World } from '../../engine/index.ts';
import { historyOf, type History, type Operation } from '../../history/index.ts';
import type { WorkloadDriver } from '../../programs/maelstrom/index.ts';
import { cut } from '../../programs/wire/index.ts';
import { asSent, jsonMessage, jsonMessageText } from '../../support/values/index.ts';
import type { StoryOperation } from '../../trace/index.ts';

const OF_CLIENTS = /^(?:history|maelstrom|workload)\//;
/** Their facts are operations too, but those do not contradict each other. */
const OF_PROGRESS = /\/(?:protocol|availability|nodes-answer|writes-resume)$/;
/** Of a longer history, those nearest to the conflict are kept. */
const MOST_OPERATIONS = 200;
const LONGEST_TEXT = 200;

type Fields = Record<string, unknown>;

/** Null unless an adapter makes the requests. */
export function adapterDriverOf({ driver }: World): WorkloadDriver | null {
  return driver !== undefined && 'operations' in driver ? (driver as WorkloadDriver) : null;
}

/** In the order of their starts. Empty unless the run has violated a history's invariant. */
export function operationsOf(world: World): StoryOperation[] {
  const { violation } = world;
  if (violation === null) return [];
  const { invariant, facts, event } = violation;
  const history = historyIn(world, invariant);
  const named = new Set(facts.flatMap((fact) => operationOf(fact, history) ?? []));
  const keys = new Set([...named].flatMap(keysOf));
  const isRelated = (one: Operation) =>
    (one.invokeEvent ?? 0) <= event && keysOf(one).some((key) => keys.has(key));
  const related = history.filter((one) => named.has(one) || isRelated(one));
  return nearest(related, named).map((one) => described(one, named.has(one)));
}

export const conflictOf = (world: World): StoryOperation[] =>
  operationsOf(world).filter(({ isInConflict }) => isInConflict);

function historyIn(world: World, invariant: string): History {
  const monitor = world.watchers.find(({ id }) => id === invariant)?.monitor ?? {};
  // Programs that report their own operations do so to the monitor.
  if ('operations' in monitor && Array.isArray(monitor.operations)) return monitor.operations;
  if (!OF_CLIENTS.test(invariant) || OF_PROGRESS.test(invariant)) return [];
  return adapterDriverOf(world)?.operations() ?? historyOf(world);
}

function operationOf({ event, text }: Fact, history: History): Operation | undefined {
  const ended = history.filter((one) => (one.completeEvent ?? one.invokeEvent) === event);
  // A program may end several operations in one event.
  const [client] = text.split(/'s| /, 1);
  return ended.find((one) => one.client === client) ?? ended[0];
}

/** An object without keys, such as a counter, has the one key ''. */
function keysOf({ input }: Operation): string[] {
  const { key, offsets, ...rest } = Object(input) as Fields;
  if (typeof key === 'string' || typeof key === 'number') return [String(key)];
  if (offsets !== undefined) return Object.keys(Object(offsets) as Fields);
  // The steps of a transaction are `[function, key, value]`.
  const steps = Object.values(rest).flat().filter(Array.isArray);
  return steps.length > 0 ? steps.map((step) => String(step[1])) : [''];
}

function nearest(history: History, named: ReadonlySet<Operation>): History {
  const places = [...named].map((one) => history.indexOf(one));
  const ranked = history
    .map((one, i) => ({ one, distance: Math.min(...places.map((place) => Math.abs(place - i))) }))
    .toSorted((a, b) => a.distance - b.distance);
  const kept = new Set(ranked.slice(0, MOST_OPERATIONS).map(({ one }) => one));
  return history.filter((one) => kept.has(one));
}

function described(operation: Operation, isInConflict: boolean): StoryOperation {
  const { client, input, outcome, invokedAt, invokeEvent = 0 } = operation;
  const { completedAt, completeEvent = 0 } = operation;
  return {
    client,
    request: valueText(input),
    result: resultText(operation),
    outcome,
    start: { at: invokedAt, event: invokeEvent },
    end: completedAt === null ? null : { at: completedAt, event: completeEvent },
    isInConflict,
  };
}

/** Maelstrom's errors that are results. Adapters use them too. */
const RESULTS = new Map<unknown, string>([
  [20, 'no value'],
  [22, 'not swapped'],
]);

function resultText({ input, outcome, output, error = 'no reply' }: Operation): string {
  if (outcome !== 'ok') {
    return `${outcome === 'fail' ? 'failed' : 'unknown'} (${cut(error, LONGEST_TEXT)})`;
  }
  if (output === null || output === undefined) {
    const asked = (Object(input) as Fields)['type'];
    return asked === 'read' || asked === 'get' ? 'no value' : 'ok';
  }
  const { type, code } = Object(output) as Fields;
  if (type === 'error') return RESULTS.get(code) ?? valueText(output);
  return valueText(output).replace(/^\w+_ok\b/, 'ok');
}

function valueText(value: unknown): string {
  const isFields = typeof value === 'object' && value !== null && !Array.isArray(value);
  if (!isFields) return cut(JSON.stringify(value), LONGEST_TEXT);
  const { msg_id: _, in_reply_to: __, ...fields } = asSent(value as Fields);
  return cut(jsonMessageText(jsonMessage(fields)), LONGEST_TEXT);
}
