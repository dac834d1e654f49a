/**
 * Which fields of a message a Byzantine node changed. They are logged and not added to the fault's
 * result, because that result is part of the run's hash and stored traces must still replay.
 */
import {
  isEqual,
  isObject,
  type FaultAction,
  type Payload,
  type World,
} from '../../engine/index.ts';
import { isSeal, typeOf } from './structure.ts';

const EVENT = 'message_forged';
const MOST_FIELDS = 3;
const LONGEST_VALUE = 32;

export function logForgery(world: World, node: number, truth: Payload, forged: Payload): void {
  // Searches read no log and forge often.
  if (world.observer?.onLog === undefined) return;
  const changed = changedFields(truth, forged);
  world.log(node, { level: 'WARN', event: EVENT, context: { changed } });
}

/** Adds the changed fields from an event's logs to its fault, for `faultText`. */
export function withForgedFields(
  fault: FaultAction,
  logs: readonly {
    readonly event: string;
    readonly context?: Readonly<Record<string, unknown>> | undefined;
  }[],
): FaultAction {
  const changed = logs.find(({ event }) => event === EVENT)?.context?.['changed'];
  return typeof changed === 'string' ? { ...fault, changed } : fault;
}

/** `digest is "c0ffee" instead of "9a41"`. A new signature is named only if nothing else is new. */
function changedFields(truth: Payload, forged: Payload): string {
  const [was, is] = [typeOf(truth), typeOf(forged)];
  if (was !== is) return `type is ${is} instead of ${was}`;
  const all = compare(truth, forged, '');
  const content = all.filter(({ isSignature }) => !isSignature);
  const texts = (content.length > 0 ? content : all).map(({ text }) => text);
  const more = texts.length > MOST_FIELDS ? [`${texts.length - MOST_FIELDS} more changed`] : [];
  return [...texts.slice(0, MOST_FIELDS), ...more].join(', ');
}

interface Change {
  readonly text: string;
  readonly isSignature: boolean;
}

function compare(was: unknown, is: unknown, path: string): Change[] {
  if (isEqual(was, is)) return [];
  if (isSeal(was) && isSeal(is)) return [{ text: `${path} is forged`, isSignature: true }];
  if (Array.isArray(was) && Array.isArray(is) && was.length !== is.length) {
    return [
      { text: `${path} has length ${is.length} instead of ${was.length}`, isSignature: false },
    ];
  }
  if (!isObject(was) || !isObject(is)) {
    return [
      { text: `${path} is ${valueText(is)} instead of ${valueText(was)}`, isSignature: false },
    ];
  }
  return [...new Set([...Object.keys(was), ...Object.keys(is)])].flatMap((key) =>
    compare(was[key], is[key], path === '' ? key : `${path}.${key}`),
  );
}

function valueText(value: unknown): string {
  const text = value === undefined ? 'absent' : JSON.stringify(value);
  return text.length > LONGEST_VALUE ? `${text.slice(0, LONGEST_VALUE - 1)}…` : text;
}
