/** A protocol whose replicas run a user's state machine in place of the key-value store. */
import { executingWith, type Execute } from '../../../../protocols/common/index.ts';
import { ModuleError, NotSimulatedError } from '../../../engine/index.ts';
import type { AnyMessage, AnyProtocol, Command, Effects, Plain } from '../../../engine/index.ts';
import { probe } from '../../../faults/index.ts';
import { takeLimitedSteps } from '../calls.ts';
import { valueFor, type OwnMachine, type Transition } from './machine.ts';
import { restoreSources } from './sandbox.ts';

/** `position` is the number of commands that the replica has applied, including this one. */
export type Applied = Transition & { readonly position: number };

const latest = new WeakMap<object, readonly Applied[]>();

/** The commands that a replica applied during its most recent event. */
export const appliedBy = (state: object | null): readonly Applied[] =>
  (state && latest.get(state)) ?? [];

/** The liveness check sends this command to every state machine. */
const isProbe = ({ type, key, value }: Command) =>
  type === 'put' && key === probe(1).command['key'] && typeof value === 'number';

type Actions = Effects<AnyMessage, string>;

/**
 * The state is stored under one key of the key-value store, so snapshots and sessions work
 * unchanged.
 */
export function withMachine(protocol: AnyProtocol, machine: OwnMachine): AnyProtocol {
  function handle<Result>(state: object | null, effects: Actions, call: () => Result): Result {
    const applied: Applied[] = [];
    const execute: Execute = (store, command) => {
      if (isProbe(command)) return Object.freeze({ type: 'ok', value: null });
      const held = store.get('state');
      const transition = step(held ?? null, command, effects);
      const position = Number(store.get('applied') ?? 0) + 1;
      store.set('state', transition.after.data);
      store.set('applied', position);
      applied.push({ ...transition, position });
      return Object.freeze({ type: 'ok', value: transition.result.data });
    };
    const result = executingWith(execute, call);
    latest.set(state ?? (result as object), applied);
    return result;
  }

  function step(held: Plain, command: Command, effects: Actions): Transition {
    try {
      const before = held === null ? machine.initial : valueFor(held);
      return machine.step(before, command, effects.self, effects.now());
    } catch (cause) {
      if (cause instanceof ModuleError || cause instanceof NotSimulatedError) throw cause;
      const text = cause instanceof Error ? cause.message : String(cause);
      throw new Error(`apply of ${JSON.stringify(command)} threw: ${text}`, { cause });
    }
  }

  const each = <Handler>(
    table: Readonly<Record<string, Handler>>,
    wrap: (one: Handler) => Handler,
  ) => Object.fromEntries(Object.entries(table).map(([name, one]) => [name, wrap(one)]));
  return {
    ...protocol,
    takesPuts: false,
    takeSteps(step, giveUp) {
      // A time limit skips the `finally` blocks within it.
      try {
        executingWith(null, () => takeLimitedSteps(step, giveUp));
      } finally {
        restoreSources();
      }
    },
    start: (durable, options, effects) =>
      handle(null, effects, () => protocol.start(durable, options, effects)),
    onMessage: each(
      protocol.onMessage,
      (one) => (state, from, message, effects) =>
        handle(state, effects, () => one(state, from, message, effects)),
    ),
    onTimer: each(
      protocol.onTimer,
      (one) => (state, effects, key) => handle(state, effects, () => one(state, effects, key)),
    ),
    onRequest: (state, request, effects) =>
      handle(state, effects, () => protocol.onRequest(state, request, effects)),
    ...(protocol.onPersisted && {
      onPersisted(state: object, token: number, effects: Actions) {
        const before = appliedBy(state);
        handle(state, effects, () => protocol.onPersisted?.(state, token, effects));
        // `onPersisted` may run after another handler in the same event.
        latest.set(state, [...before, ...appliedBy(state)]);
      },
    }),
  };
}
