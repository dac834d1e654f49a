/** Translates key-value commands to the operations of the checkers' models (vocabulary.ts). */
import type { Command, Plain } from '../engine/index.ts';
import { EMPTY, inLongForm } from './answers.ts';
import type { History, Operation } from './operation.ts';
import type { ClientHistory } from './recorder.ts';
import type { Value } from './vocabulary.ts';
import type { OperationsConfig } from './workload.ts';

/** How a kind of operations looks to a checker. */
interface Words {
  readonly input: (command: Command) => object;
  readonly output: (command: Command, answer: Plain) => Plain;
}

const unchanged: Words = { input: (command) => command, output: (_command, answer) => answer };

const registers: Words = {
  input(command) {
    const { type, key, value } = command;
    if (type === 'get') return { type: 'read', key };
    if (type === 'put') return { type: 'write', key, value };
    return type === 'delete' ? { type: 'write', key, value: null } : command;
  },
  output: inLongForm,
};

const words: Readonly<Record<OperationsConfig['kind'], Words>> = {
  register: registers,
  map: registers,
  /** In this model an absent key reads as ''. */
  append: {
    input: unchanged.input,
    output: ({ type }, answer) => (type === 'get' ? (answer ?? EMPTY['append-string']) : answer),
  },
  counter: {
    input: (command) => (command.type === 'get' ? { type: 'read', key: command['key'] } : command),
    output: ({ type }, answer) => (type === 'get' ? (answer ?? EMPTY.counter) : answer),
  },
  'list-append': unchanged,
  bank: { input: unchanged.input, output: inLongForm },
};

/**
 * Translates a run's history for the model of its workload: RegisterInput (register, map),
 * AppendInput, CounterInput, TransactionInput (list-append) or BankInput.
 */
export function toModelOperations(
  history: ClientHistory,
  kind: OperationsConfig['kind'],
): History<object, Value> {
  const { input, output } = words[kind];
  const translate = (operation: Operation<Command, Plain>): Operation<object, Plain> => {
    const { input: command, output: answer } = operation;
    // V8 copies a spread object directly if it gains no field.
    return answer === undefined
      ? { ...operation, input: input(command) }
      : { ...operation, input: input(command), output: output(command, answer) };
  };
  return (words[kind] === unchanged ? history : history.map(translate)) as History<object, Value>;
}
