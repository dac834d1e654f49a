/**
 * Wraps the functions of a user's module, so that an exception or an invalid return value is
 * reported as an error in that module. An exception in a handler is different: the engine reports
 * it as a violation.
 */
import { ModuleError, noteUnchecked, uncheckedOf, type AnyProtocol } from '../../engine/index.ts';
import type { ProtocolEntry } from '../../scenario/index.ts';
import { attempt, errorIn, limited, takeLimitedSteps, type Callee } from './calls.ts';
import { guardedInvariants } from './guard-invariants.ts';
import { observationOf, shown } from './guard-observation.ts';
import { observesRaft } from './own-raft.ts';
import { isPlainData, problemIn } from './plain-data.ts';

/** Wraps a protocol so that errors name the module and the function. */
export function guardedProtocol(module: string, protocol: AnyProtocol): AnyProtocol {
  const onRequest: Callee = { module, what: 'onRequest' };
  const onPersisted: Callee = { module, what: 'onPersisted' };
  const observe: Callee = { module, what: 'observe' };
  const own: Partial<AnyProtocol> = {
    durable: protocol.durable ?? [],
    takeSteps: takeLimitedSteps,
    onMessage: tableOf(protocol.onMessage, (name, handle) => {
      const callee = { module, what: `the message ${name}` };
      return (state, from, message, effects) => {
        if (!isPlainData(message))
          expectPlain(module, `${name} from ${from}`, message, 'the message');
        try {
          return limited(callee, effects.self, () => handle(state, from, message, effects));
        } finally {
          afterHandler(state, effects.self, name);
        }
      };
    }),
    onTimer: tableOf(protocol.onTimer, (name, handle) => {
      const callee = { module, what: `the timer ${name}` };
      return (state, effects, key) => {
        try {
          return limited(callee, effects.self, () => handle(state, effects, key));
        } finally {
          afterHandler(state, effects.self, name);
        }
      };
    }),
    onRequest: (state, request, effects) => {
      try {
        return limited(onRequest, effects.self, () => protocol.onRequest(state, request, effects));
      } finally {
        afterHandler(state, effects.self, 'onRequest');
      }
    },
    start: (durable, options, effects) => {
      const state = attempt(
        module,
        'start',
        () => {
          const made: unknown = protocol.start(durable, options, effects);
          if (typeof made === 'object' && made !== null) return made;
          throw new Error('the returned state is not an object');
        },
        effects.self,
      );
      expectPlain(module, `start at ${effects.self}`, state, 'its state');
      return state;
    },
    observe: (state) => {
      try {
        return observationOf(
          module,
          limited(observe, null, () => protocol.observe(state)),
        );
      } catch (error) {
        throw errorIn(module, 'observe', error);
      }
    },
    ...projections(module, protocol),
    ...(observesRaft(protocol) && { epochName: 'term' }),
  };
  if (protocol.onPersisted !== undefined) {
    own.onPersisted = (state, token, effects) => {
      try {
        return limited(onPersisted, effects.self, () =>
          protocol.onPersisted?.(state, token, effects),
        );
      } finally {
        afterHandler(state, effects.self, 'onPersisted');
      }
    };
  }
  const guarded = { ...protocol, ...own, isBuiltIn: false };
  noteUnchecked(guarded, { ...guarded, ...limitedHandlers(module, uncheckedOf(protocol)) });
  return guarded;

  function afterHandler(state: object, self: string, name: string): void {
    if (!isPlainData(state)) expectPlain(module, `${name} at ${self}`, state, 'its state');
  }
}

/** These calls have only a time limit. Checking a state takes longer than most handlers. */
function limitedHandlers(
  module: string,
  { onMessage, onTimer }: AnyProtocol,
): Partial<AnyProtocol> {
  return {
    onMessage: tableOf(onMessage, (name, handle) => {
      const callee = { module, what: `the message ${name}` };
      return (state, from, message, effects) =>
        limited(callee, effects.self, () => handle(state, from, message, effects));
    }),
    onTimer: tableOf(onTimer, (name, handle) => {
      const callee = { module, what: `the timer ${name}` };
      return (state, effects, key) =>
        limited(callee, effects.self, () => handle(state, effects, key));
    }),
  };
}

/** States are cloned, hashed and serialized, so anything that is not plain data would be lost. */
function expectPlain(module: string, what: string, value: unknown, place: string): void {
  const odd = problemIn(value, place);
  if (odd !== null) throw new ModuleError(module, what, new Error(odd));
}

/** Wraps the protocol's optional functions, and checks their return values. */
function projections(module: string, protocol: AnyProtocol): Partial<AnyProtocol> {
  const own: Partial<AnyProtocol> = {};
  const ask = <Result>(what: string, isRight: (it: unknown) => boolean, action: () => Result) =>
    attempt(module, what, () => {
      const result = action();
      if (isRight(result)) return result;
      throw new Error(`it returned ${shown(result)}`);
    });
  if (protocol.describe !== undefined) {
    own.describe = (message) => ask('describe', isText, () => protocol.describe?.(message) ?? '');
  }
  if (protocol.summary !== undefined) {
    // `summary` may return undefined.
    const isSummary = (it: unknown) => it === undefined || isText(it);
    own.summary = (state) => ask('summary', isSummary, () => protocol.summary?.(state) as string);
  }
  if (protocol.ledGroup !== undefined) {
    own.ledGroup = (state) =>
      ask('ledGroup', isGroupOrNull, () => protocol.ledGroup?.(state) ?? null);
  }
  if (protocol.seesNoMembers !== undefined) {
    const isBoolean = (it: unknown) => typeof it === 'boolean';
    own.seesNoMembers = (state) =>
      ask('seesNoMembers', isBoolean, () => protocol.seesNoMembers?.(state) ?? false);
  }
  if (protocol.settlesMs !== undefined) {
    own.settlesMs = (options) =>
      ask('settlesMs', isAmount, () => protocol.settlesMs?.(options) ?? 0);
  }
  if (protocol.driftBoundPpm !== undefined) {
    own.driftBoundPpm = (options) =>
      ask(
        'driftBoundPpm',
        (it) => it === null || isAmount(it),
        () => protocol.driftBoundPpm?.(options) ?? null,
      );
  }
  return own;
}

function isGroupOrNull(it: unknown): boolean {
  if (it === null) return true;
  const { members, load } = it as Readonly<Record<string, unknown>>;
  return Array.isArray(members) && typeof load === 'number';
}

const isText = (it: unknown) => typeof it === 'string';
const isAmount = (it: unknown) => typeof it === 'number' && it >= 0;

/** Wraps every handler in a table. */
function tableOf<Handler>(
  handlers: Readonly<Record<string, Handler>>,
  wrap: (name: string, handle: Handler) => Handler,
): Readonly<Record<string, Handler>> {
  const entries = Object.entries(handlers).map(([name, handle]) => [name, wrap(name, handle)]);
  return Object.fromEntries(entries) as Readonly<Record<string, Handler>>;
}

/** Wraps an entry so that errors name the module and the function. */
export function guardedEntry(module: string, entry: ProtocolEntry): ProtocolEntry {
  const functions = Object.entries(entry).flatMap(([name, value]: [string, unknown]) => {
    if (typeof value !== 'function') return [];
    const guarded = (...given: unknown[]) =>
      attempt(module, name, () => value.apply(entry, given) as unknown);
    return [[name, guarded] as const];
  });
  const { unpromised } = entry;
  return {
    ...entry,
    ...Object.fromEntries(functions),
    create: (mutants) =>
      guardedProtocol(
        module,
        attempt(module, 'create', () => entry.create(mutants)),
      ),
    invariants: guardedInvariants(module, entry.invariants),
    ...(unpromised === undefined ? {} : { unpromised: guardedInvariants(module, unpromised) }),
  };
}
