/** Maps each object's operations in a log (`:f :cas, :value [1 2]`) to vocabulary.ts. */
import { canonical } from '../../engine/index.ts';
import { type Value } from '../index.ts';
import { elementsOf } from './values.ts';

/** Returns what was expected instead of a value, or null if the value is valid. */
type Expected = (value: Value) => string | null;

/** One operation of an object. */
interface OperationFormat {
  /** Validates the argument. A missing one may be reported on completion. */
  readonly argument?: Expected;
  /** Validates the result. */
  readonly answer?: Expected;
  input(value: Value, key: { readonly key?: string }, answer: Value | undefined): object;
  /** Converts the result. Null if it carries no information. */
  output?(answer: Value): Value;
}

export type ObjectOperations = Readonly<Record<string, OperationFormat>>;

const any: Expected = () => null;
const isNumber = (value: unknown): boolean =>
  typeof value === 'number' || typeof value === 'bigint';
const number: Expected = (value) => (isNumber(value) ? null : 'a number');
const text: Expected = (value) => (typeof value === 'string' ? null : 'a string');
const pair: Expected = (value) =>
  Array.isArray(value) && value.length === 2 ? null : '[expected new]';
const elements: Expected = (value) => (elementsOf(value) === null ? 'a list of elements' : null);
const same = (value: Value): Value => value;

const read: OperationFormat = {
  answer: any,
  input: (_value, key) => ({ type: 'read', ...key }),
  output: same,
};
const write: OperationFormat = {
  argument: any,
  input: (value, key) => ({ type: 'write', ...key, value }),
};
const register: ObjectOperations = { read, write };
const casRegister: ObjectOperations = {
  ...register,
  cas: {
    argument: pair,
    input(value, key) {
      const [from = null, to = null] = value as readonly Value[];
      return { type: 'cas', ...key, from, to };
    },
    output: (answer) => ({ swapped: answer !== false }),
  },
};

const textStep = (type: string): OperationFormat => ({
  argument: text,
  input: (value, key) => ({ type, key: '', ...key, value }),
});

const setStep = (type: string): OperationFormat => ({
  argument: any,
  input: (value, key) => ({ type, ...key, value }),
  output: (answer) => (typeof answer === 'boolean' ? answer : null),
});

const enqueue: OperationFormat = {
  argument: any,
  input: (value, key) => ({ type: 'enqueue', ...key, value }),
};
const dequeue: OperationFormat = {
  answer: any,
  input: (_value, key) => ({ type: 'dequeue', ...key }),
  output: same,
};

const token: Expected = (value) =>
  value === false || isNumber(value) ? null : 'a fencing token, which is a number';
const lockStep = (type: string): OperationFormat => ({
  answer: any,
  input: (_value, key) => ({ type, ...key }),
  output: (answer) => (answer === false ? false : null),
});

const transferFields: readonly string[] = ['from', 'to', 'amount'];
/** The fields of a map, whose names may be keywords. */
const fieldsOf = (value: Value): Readonly<Record<string, Value>> =>
  typeof value !== 'object' || value === null || Array.isArray(value)
    ? {}
    : Object.fromEntries(Object.entries(value).map(([name, of]) => [name.replace(/^:/, ''), of]));
const asText = (value: Value): string => (typeof value === 'string' ? value : canonical(value));

const bank: ObjectOperations = {
  transfer: {
    argument(value) {
      const fields = fieldsOf(value);
      const isWhole = transferFields.every((name) => (fields[name] ?? null) !== null);
      return isWhole && isNumber(fields['amount']) ? null : '{:from … :to … :amount a number}';
    },
    input(value, key) {
      const { from = null, to = null, amount = null } = fieldsOf(value);
      return { type: 'transfer', ...key, from: asText(from), to: asText(to), amount };
    },
  },
  read: {
    answer(value) {
      const balances = Object.values(fieldsOf(value));
      return balances.length > 0 && balances.every(isNumber) ? null : 'a map of balances';
    },
    input: (_value, key) => ({ type: 'read', ...key }),
    output: same,
  },
};

/** The operations of each non-transactional object, by model name. */
export const objectOperations: Readonly<Record<string, ObjectOperations>> = {
  register,
  'cas-register': casRegister,
  map: casRegister,
  'append-string': {
    get: {
      answer: (value) => text(value ?? ''),
      input: (_value, key) => ({ type: 'get', key: '', ...key }),
      output: (answer) => answer ?? '',
    },
    put: textStep('put'),
    append: textStep('append'),
  },
  counter: {
    read: { ...read, answer: number },
    add: { argument: number, input: (by, key) => ({ type: 'add', ...key, by }) },
  },
  set: {
    read: { ...read, answer: elements, output: elementsOf },
    add: setStep('add'),
    broadcast: setStep('add'),
    remove: setStep('remove'),
    contains: setStep('contains'),
  },
  queue: { enqueue, dequeue },
  'unordered-queue': { enqueue, dequeue },
  mutex: { acquire: lockStep('acquire'), release: lockStep('release') },
  'fenced-lock': {
    acquire: { ...lockStep('acquire'), answer: token, output: same },
    release: lockStep('release'),
  },
  accounts: bank,
  'unique-ids': {
    generate: {
      answer: any,
      input: (_value, key, id) => ({
        type: 'generate',
        ...key,
        ...(id === undefined ? {} : { id }),
      }),
      output: same,
    },
  },
};
