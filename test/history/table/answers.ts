/** The answers that programs and files may hold, and what becomes of each. */
import type { Cell } from './entry-points.ts';
import { NOT_FOUND, type Call } from './histories.ts';

const call = (input: Call['input'], output: unknown = null): Call => ({
  client: 'a',
  input,
  output,
});
const add = (value: unknown): Call => call({ type: 'add', key: 'x', value });
export const count = (by: number, sum?: number): Call => call({ type: 'add', key: 'x', by }, sum);
export const read = (output: unknown): Call => ({ ...call({ type: 'read', key: 'x' }), output });
const has = (output: unknown): Call => call({ type: 'contains', key: 'x', value: 1 }, output);
const swap = (output: unknown): Call => call({ type: 'cas', key: 'x', from: 1, to: 2 }, output);
const move = (output: unknown): Call =>
  call({ type: 'transfer', from: 'p', to: 'q', amount: 5 }, output);
const balances = (p: number, q: number): Call => call({ type: 'read' }, { p, q });
const enqueue = (value: number): Call => call({ type: 'enqueue', key: 'x', value });
const dequeue = (output: number): Call => call({ type: 'dequeue', key: 'x' }, output);
const lock = (type: string, output: unknown): Call => call({ type, key: 'x' }, output);

const LOST_COUNTER = [count(3), read(3), read(NOT_FOUND)];

/** The second cell is that of `schism check`, if it differs. */
export const ANSWERS: [what: string, history: Call[], ofPrograms: Cell, ofFile?: Cell][] = [
  ['null before the first addition', [read(null), count(3), read(3)], 'holds'],
  ['a counter that is lost', LOST_COUNTER, 'violated', 'undecided'],
  ['a counter that turns to null', [count(3), read(3), read(null)], 'undecided'],
  ['a counter that is back at 0', [count(3), read(3), count(-3), read(null)], 'holds'],
  ['a set that is lost', [add(1), read([1]), read(NOT_FOUND)], 'violated', 'undecided'],
  ['a counter that is never found', [count(3), read(NOT_FOUND)], 'violated', 'refused'],
  ['a counter that only reads null', [count(3), read(null)], 'undecided', 'refused'],
  ['a set that is never found', [add('e'), read(NOT_FOUND)], 'violated', 'refused'],
  ['numbers that cancel out', [add(3), add(-3), read(NOT_FOUND)], 'undecided', 'refused'],
  ['an element that is lost', [add(1), has(true), has(NOT_FOUND)], 'violated', 'undecided'],
  ['an element that is confirmed without a body', [add(1), has(null), read([1])], 'holds'],
  ['a sum as text', [count(3), read('3')], 'holds', 'refused'],
  ['a wrong sum as text', [count(3), read('2')], 'violated', 'refused'],
  ['an element as text', [add(1), read(['1'])], 'holds', 'violated'],
  ['two additions that return 1', [count(1, 1), count(1, 1), read(2)], 'holds', 'violated'],
  ['a swap that answers false', [swap(false), read(null)], 'holds'],
  ['a swap that wrongly answers true', [swap(true)], 'violated'],
  ['a swap that answers in other words', [swap({ applied: false })], 'refused'],
  ['a refused transfer', [balances(1, 1), move(false), balances(1, 1)], 'holds'],
  ['a refused transfer that happens', [balances(5, 1), move(false), balances(0, 6)], 'violated'],
  ['a queue out of order', [enqueue(1), enqueue(2), dequeue(2)], 'violated'],
  ['a lock that is refused', [lock('acquire', true), lock('acquire', false)], 'holds'],
  ['a lock that is granted twice', [lock('acquire', true), lock('acquire', true)], 'violated'],
  ['a release that answers false', [lock('release', false)], 'violated', 'holds'],
  ['an identifier that is issued twice', [lock('generate', 7), lock('generate', 7)], 'violated'],
  ['a value that no client wrote', [read(7)], 'undecided', 'violated'],
];
