/** The required fields of operations in Schism's own format, by object and type (vocabulary.ts). */
import { isMapping } from '../../engine/index.ts';
import type { Operation } from '../index.ts';
import { agree } from './transactions.ts';
import { microOperations } from './values.ts';

type Kind = readonly [fits: (value: unknown) => boolean, expected: string];
type Fields = Readonly<Record<string, readonly string[]>>;

const register: Fields = { read: [], write: ['value'] };
const casRegister: Fields = { ...register, cas: ['from', 'to'] };
const queue: Fields = { enqueue: ['value'], dequeue: [] };
const lock: Fields = { acquire: [], release: [] };
const transaction: Fields = { txn: ['ops'] };
const element = ['value'];

const inputs: Readonly<Record<string, Fields>> = {
  register,
  'cas-register': casRegister,
  map: casRegister,
  'append-string': { get: ['key'], put: ['key', 'value'], append: ['key', 'value'] },
  counter: { read: [], add: ['by'] },
  set: { read: [], add: element, remove: element, contains: element },
  queue,
  'unordered-queue': queue,
  mutex: lock,
  'fenced-lock': lock,
  bank: { transfer: ['from', 'to', 'amount', 'opening'], balances: ['accounts', 'opening'] },
  accounts: { transfer: ['from', 'to', 'amount'], read: [] },
  'unique-ids': { generate: [] },
  'list-append': transaction,
  'rw-register': transaction,
};

const isNumber = (value: unknown): boolean =>
  typeof value === 'number' || typeof value === 'bigint';

/** Fields that require a particular type. */
const kinds: Readonly<Record<string, Kind>> = {
  by: [isNumber, 'a number'],
  amount: [isNumber, 'a number'],
  opening: [isNumber, 'a number'],
  accounts: [Array.isArray, 'a list of accounts'],
  ops: [(value) => microOperations(value) !== null, 'a list such as [["append","x",1]]'],
};

const anything: Kind = [(value) => value !== undefined, 'what it returned, or null for nothing'];
const balances: Kind = [
  (value) => isMapping(value) && Object.values(value).every(isNumber),
  'balances such as {"a":10}',
];
const flag = (name: string): Kind => [
  (value) => value === undefined || (isMapping(value) && typeof value[name] === 'boolean'),
  `{"${name}":true} or {"${name}":false}`,
];

/** Result shapes by type, or by object and type. A malformed result would look like a violation. */
const answers: Readonly<Record<string, Kind>> = {
  read: anything,
  get: anything,
  dequeue: anything,
  generate: anything,
  contains: [(value) => typeof value === 'boolean' || value === null, 'true or false'],
  cas: flag('swapped'),
  balances,
  'accounts read': balances,
  'bank transfer': flag('transferred'),
  'counter read': [(value) => isNumber(value ?? 0) && value !== undefined, 'a number'],
  txn: [
    (value) => microOperations(value) !== null,
    'the steps of the transaction with what they returned',
  ],
};

/** What is wrong with an operation on an object, or null if it is valid. */
export function wrongOperation(
  object: string,
  { input, output, outcome }: Operation,
): string | null {
  const found = input as Readonly<Record<string, unknown>>;
  const types = inputs[object] ?? {};
  const fields = typeof found['type'] === 'string' ? types[found['type']] : undefined;
  if (fields === undefined || !Object.hasOwn(types, String(found['type']))) {
    const known = Object.keys(types).join(', ');
    return `input.type: expected one of ${known} for the model ${object}`;
  }
  for (const name of fields) {
    const [fits, expected] = kinds[name] ?? [(value: unknown) => value !== undefined, 'a value'];
    if (!fits(found[name])) return `input.${name}: expected ${expected}`;
  }
  if (outcome !== 'ok') return null;
  const type = String(found['type']);
  const [fits, expected] = answers[`${object} ${type}`] ?? answers[type] ?? [() => true, ''];
  if (!fits(output)) return `output: expected ${expected}`;
  if (types !== transaction) return null;
  const isSame = agree(microOperations(found['ops']) ?? [], microOperations(output) ?? []);
  return isSame ? null : 'output: expected the steps of input.ops';
}
