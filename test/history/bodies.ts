/** What random clients do to counters, sets, queues and banks. */
import type { HistoryShape } from './random.ts';

export type Random = (bound: number) => number;
export type Body = Pick<HistoryShape<never>, 'initial' | 'input' | 'apply' | 'perturb'>;

export const counterBody: Body = {
  initial: 0 as never,
  input: (random) => (random(2) === 0 ? { type: 'read' } : { type: 'add', by: 1 + random(2) }),
  apply(state: number, input: { type: string; by: number }) {
    const after = input.type === 'add' ? state + input.by : state;
    return { state: after as never, output: after };
  },
  perturb: (random, _input, output) => (random(3) === 0 ? null : Number(output) + random(3) - 1),
};

export const setBody: Body = {
  initial: [] as never,
  input(random) {
    const type = ['add', 'add', 'remove', 'contains', 'contains', 'read'][random(6)];
    return type === 'read' ? { type } : { type, value: random(2) };
  },
  apply(state: number[], input: { type: string; value: number }) {
    const isPresent = state.includes(input.value);
    if (input.type === 'read') return { state: state as never, output: state };
    if (input.type === 'contains') return { state: state as never, output: isPresent };
    if (input.type === 'add') {
      const after = isPresent ? state : [...state, input.value];
      return { state: after as never, output: !isPresent };
    }
    const after = state.filter((value) => value !== input.value);
    return { state: after as never, output: isPresent };
  },
  perturb(random, input: { type: string }, output) {
    if (input.type === 'read') return [[], [0], [1], [1, 0]][random(4)];
    return random(4) === 0 && input.type !== 'contains' ? null : output === false;
  },
};

export const queueBody: Body = {
  initial: [] as never,
  input: (random, count) =>
    random(2) === 0
      ? { type: 'enqueue', value: random(3) === 0 ? random(2) : count + 5 }
      : { type: 'dequeue' },
  apply(state: number[], input: { type: string; value: number }) {
    if (input.type === 'enqueue') return { state: [...state, input.value] as never, output: null };
    return { state: state.slice(1) as never, output: state[0] ?? null };
  },
  perturb(random, input: { type: string }, output) {
    return input.type === 'enqueue' ? output : random(3) === 0 ? null : random(8);
  },
};

/** Nothing is enqueued twice, and some dequeues find nothing. */
export const uniqueQueueBody: Body = {
  ...queueBody,
  input: (random, count) =>
    random(2) === 0 ? { type: 'enqueue', value: count } : { type: 'dequeue' },
  perturb: (random, input: { type: string }, output) =>
    input.type === 'enqueue' ? output : random(3) === 0 ? null : random(10),
};

/** Elements are only added; reads return some of them. */
export const growingSetBody: Body = {
  ...setBody,
  input(random) {
    const type = ['add', 'add', 'add', 'contains', 'read', 'read'][random(6)];
    return type === 'read' ? { type } : { type, value: random(4) };
  },
  apply(state: number[], input: { type: string; value: number }) {
    if (input.type === 'read') return { state: state as never, output: state };
    const isPresent = state.includes(input.value);
    if (input.type === 'contains') return { state: state as never, output: isPresent };
    return { state: (isPresent ? state : [...state, input.value]) as never, output: null };
  },
  perturb(random, input: { type: string }, output) {
    if (input.type === 'add') return output;
    if (input.type === 'contains') return output === false;
    return (output as number[]).filter(() => random(3) > 0);
  },
};

/** All adds are equal. */
export const countingBody = (by: number): Body => ({
  ...counterBody,
  input: (random) => (random(2) === 0 ? { type: 'read' } : { type: 'add', by }),
  apply(state: number, input: { type: string }) {
    const after = input.type === 'add' ? state + by : state;
    return { state: after as never, output: input.type === 'add' ? null : after };
  },
  perturb: (random, input: { type: string }, output) =>
    input.type === 'add' ? output : Number(output) + by * (random(3) - 1),
});

const opening = 3;

type BankLike = { type: string; from: string; to: string; amount: number };

export const bankBody: Body = {
  initial: { a: opening, b: opening, c: opening } as never,
  input(random) {
    if (random(2) === 0) return { type: 'balances', accounts: ['a', 'b', 'c'], opening };
    const [from, to] = ['ab', 'bc', 'ca', 'ba', 'aa'][random(5)] ?? 'ab';
    return { type: 'transfer', from, to, amount: 1 + random(4), opening };
  },
  apply(state: Record<string, number>, { type, from, to, amount }: BankLike) {
    if (type === 'balances') return { state: state as never, output: state };
    const transferred = (state[from] ?? 0) >= amount;
    if (!transferred || from === to) return { state: state as never, output: { transferred } };
    const after = {
      ...state,
      [from]: (state[from] ?? 0) - amount,
      [to]: (state[to] ?? 0) + amount,
    };
    return { state: after as never, output: { transferred } };
  },
  perturb(random, { type }: BankLike, output) {
    if (type !== 'balances') return { transferred: random(2) === 0 };
    const { a = 0, b = 0, c = 0 } = output as Record<string, number>;
    return random(3) === 0 ? { a: a + 1, b, c } : { a: a - 1, b: b + 1, c };
  },
};

/** The same transfers, without opening balances or results. */
export const accountsBody: Body = {
  initial: bankBody.initial,
  input(random, client) {
    const input = bankBody.input(random, client) as BankLike;
    if (input.type === 'balances') return { type: 'read' };
    const { from, to } = input;
    return { type: 'transfer', from, to, amount: 1 + random(2) };
  },
  apply(state, input: BankLike) {
    if (input.type === 'read') return { state, output: state };
    return { state: bankBody.apply(state, input as never).state, output: null };
  },
  perturb: (random, { type }: BankLike, output) =>
    type === 'read' ? bankBody.perturb(random, { type: 'balances' } as never, output) : output,
};

/** Identifiers come from a small range, so some repeat. */
export const idsBody: Body = {
  initial: null as never,
  input: (random) => ({ type: 'generate', id: random(8) }),
  apply: (state, { id }: { id: number }) => ({ state, output: id }),
  perturb: (_random, _input, output) => output,
};
