/** The catalogue for a scenario whose replicas run a user's state machine (`state_machine`). */
import { clientName, isObject, ModuleError } from '../../../engine/index.ts';
import type { Command, Workload, WorldConfig } from '../../../engine/index.ts';
import { plainIds, REPLICATING } from '../../../scenario/index.ts';
import type { Catalogue, ProtocolEntry } from '../../../scenario/index.ts';
import { errorIn } from '../calls.ts';
import { guardedInvariants } from '../guard-invariants.ts';
import { historyInvariantsOf } from './history.ts';
import { deterministic, ruleInvariant, type Rule } from './invariants.ts';
import { OwnMachine, type Definition } from './machine.ts';
import { withMachine } from './protocol.ts';
import { withSources } from './sandbox.ts';

type Exports = Readonly<Record<string, unknown>>;
type Generate = (random: (bound: number) => number, client: string) => unknown;

/** Protocols treat these command types as administrative requests. */
function reservedTypesOf(protocol: string): readonly string[] {
  const shared = ['change-membership', 'transfer-leadership'];
  return protocol === 'raft' ? [...shared, 'leave-joint'] : shared;
}

/** An invalid module is reported as a problem of the scenario. */
export function withStateMachine(catalogue: Catalogue, name: string, module: Exports): Catalogue {
  const failed = (why: string) => ({ ...catalogue, failures: new Map([[name, why]]) });
  const missing = missingExports(module);
  if (missing.length > 0) return failed(`the module ${name} must export ${missing.join('; ')}`);
  try {
    const machine = new OwnMachine(name, module as unknown as Definition);
    const { specification: other, invariants = {}, operation } = module;
    const specification = other ? new OwnMachine(name, other as Definition) : machine;
    const idsOf = plainIds('state-machine', Object.keys(invariants as object));
    const rules = Object.entries(invariants as Readonly<Record<string, Rule>>).map(
      ([title, rule]) => ruleInvariant(title, rule, machine.initial.data, idsOf),
    );
    const own = [deterministic, ...guardedInvariants(name, rules)];
    const protocols = [...catalogue.protocols].map(([protocol, entry]) => {
      const generate = commandsOf(name, machine, operation as Generate, reservedTypesOf(protocol));
      const changed: ProtocolEntry = {
        ...entry,
        hasOwnMachine: true,
        create: (mutants) => withMachine(entry.create(mutants), machine),
        // They come first: PBFT's checkpoints differ too when `apply` is not deterministic.
        invariants: [...own, ...entry.invariants],
        configure: (world) => withCommands(world, generate),
      };
      return [protocol, REPLICATING.includes(protocol) ? changed : entry] as const;
    });
    const historyInvariants = historyInvariantsOf(
      catalogue.historyInvariants,
      machine,
      specification,
    );
    return { ...catalogue, protocols: new Map(protocols), historyInvariants };
  } catch (error) {
    if (error instanceof ModuleError) return failed(error.message);
    throw error;
  }
}

const isFunction = (value: unknown) => typeof value === 'function';

function missingExports({ initial, apply, operation, invariants = {}, specification }: Exports) {
  const isSpecified =
    specification === undefined ||
    (isObject(specification) &&
      isObject(specification['initial']) &&
      isFunction(specification['apply']));
  return [
    !isObject(initial) && '"initial", the first state as an object: { count: 0 }',
    !isFunction(apply) && '"apply(state, command)", which changes the state and returns a result',
    !isFunction(operation) && '"operation(random)", which returns a command: { type: \'add\' }',
    !(isObject(invariants) && Object.values(invariants).every(isFunction)) &&
      '"invariants", if any, as an object that maps titles to functions of the state',
    !isSpecified && '"specification", if any, as { initial, apply }',
  ].filter((sentence) => sentence !== false);
}

type NextCommand = (client: number, draw: (bound: number) => number) => Command;

function commandsOf(
  name: string,
  machine: OwnMachine,
  operation: Generate,
  reservedTypes: readonly string[],
): NextCommand {
  return (client, draw) => {
    const random = (bound: number) => {
      if (Number.isInteger(bound) && bound >= 1 && bound <= 0x1_0000_0000) return draw(bound);
      throw new Error(`random(${bound}): expected a whole number n, for a result from 0 to n - 1`);
    };
    let made: unknown;
    try {
      const callee = { module: name, what: 'operation' };
      const node = clientName(client);
      made = withSources({ callee, node, now: 0, draw }, new Set(), () => operation(random, node));
    } catch (error) {
      throw errorIn(name, 'operation', error);
    }
    const type = isObject(made) ? made['type'] : undefined;
    if (typeof type !== 'string' || !/^[\w.:/-]+$/.test(type)) {
      throw new ModuleError(
        name,
        'operation',
        "expected a command whose type is a word: { type: 'add' }",
      );
    }
    if (reservedTypes.includes(type)) {
      throw new ModuleError(
        name,
        'operation',
        `the type ${type} is reserved by the protocol: rename it`,
      );
    }
    return machine.checked(made, 'operation', 'the command').data as Command;
  };
}

/** The scenario's workload still decides when and how often clients send commands. */
function withCommands(world: WorldConfig, generate: NextCommand): WorldConfig {
  const own = (pace: Workload): Workload => ({
    next: (client, sequence, choose) =>
      pace.next(client, sequence, () => 0) === null ? null : generate(client, choose),
    pauseUs: (...given) => pace.pauseUs(...given),
    arrivalUs: (...given) => pace.arrivalUs?.(...given),
    queueing: () => pace.queueing?.(),
    hash: (lane) => pace.hash?.(lane) ?? 0,
    fork: () => own(pace.fork()),
  });
  const { clients } = world;
  return { ...world, clients: clients && { ...clients, workload: own(clients.workload) } };
}
