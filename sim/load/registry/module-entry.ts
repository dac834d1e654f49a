/** Makes a catalogue entry of a user's module. */
import { z } from 'zod';
import { coreEntry, isCore, loadCore } from '../../compiled/index.ts';
import { isObject, isSimulatorBug, type AnyProtocol, type Invariant } from '../../engine/index.ts';
import type { LoadClass } from '../../classes/index.ts';
import {
  classKind,
  plainIds,
  RULE_KINDS,
  type Catalogue,
  type ProtocolEntry,
} from '../../scenario/index.ts';
import { guardedEntry, guardedProtocol } from './guard.ts';
import { guardedInvariants } from './guard-invariants.ts';
import type { Module } from './load-module.ts';
import { withChecksOfFields, withChecksOfVotes } from './own-checks.ts';
import {
  checksOfClass,
  checksOfFields,
  checksOfProtocol,
  firstObservations,
} from './own-defaults.ts';
import { observesRaft, withRaft } from './own-raft.ts';
import { TOLERANCES } from '../../faults/index.ts';
import { plainInvariants } from '../../rules/index.ts';

/** These are exported beside a `protocol`. As its fields they would be ignored. */
const OWN_EXPORTS = ['invariants', 'tolerates', 'defaultOptions'];

/** Converts a module's exports to a catalogue entry, or returns an error message. */
export function entryOf(name: string, module: Module, known: Catalogue): ProtocolEntry | string {
  const { entry, protocol, wasm } = module;
  // The viewer has no file system, so it passes the bytes of a WebAssembly module.
  if (isCore(name)) return wasm instanceof ArrayBuffer ? coreEntry(name, wasm) : loadCore(name);
  if (isObject(entry) && 'create' in entry && 'options' in entry) {
    const missing = lacking(entry, entryParts);
    if (missing !== null) return `the "entry" of the module ${name} has no ${missing}`;
    if (!tolerated.safeParse(entry['tolerates']).success) return wrongTolerances(name);
    if ('tolerates' in module && !('tolerates' in entry))
      return `the module ${name} exports an "entry", so make "tolerates" a field of that`;
    const guarded = guardedEntry(name, { ...(entry as unknown as ProtocolEntry), name });
    return withChecks(guarded, { isRaft: false, statesConsistency: true });
  }
  if (isObject(protocol) && 'onMessage' in protocol && 'start' in protocol) {
    const missing = lacking(protocol, protocolParts);
    if (missing !== null) return `the "protocol" of the module ${name} has no ${missing}`;
    const misplaced = OWN_EXPORTS.filter((key) => key in protocol && !(key in module));
    if (misplaced.length > 0) {
      const exports = misplaced.map((key) => `\`export const ${key} = …\``).join(' and ');
      return `the "protocol" of the module ${name} has a field without effect: write ${exports}`;
    }
    const own = wrap(name, guardedProtocol(name, protocol as unknown as AnyProtocol), module);
    if (typeof own === 'string') return own;
    const whole = 'defaultOptions' in module ? own : inheriting(own, known);
    const isRaft = observesRaft(protocol as unknown as AnyProtocol);
    return withChecks(whole, { isRaft, statesConsistency: false });
  }
  return `the module ${name} exports neither "protocol" (a Protocol) nor "entry" (a ProtocolEntry)`;
}

function withChecks(
  own: ProtocolEntry,
  { isRaft, statesConsistency }: Readonly<Record<'isRaft' | 'statesConsistency', boolean>>,
): ProtocolEntry {
  const startOf = firstObservations(own);
  const entry = withChecksOfFields(withRaft(own, isRaft, startOf));
  return {
    ...entry,
    observedChecks: (wanted) => checksOfProtocol(wanted, entry, startOf, statesConsistency),
  };
}

/** With one of these, a scenario has something to check besides the invariants of its class. */
const CHECK_KEYS = ['workload', 'consistency_requirement', ...RULE_KINDS];
const USUAL_NODES = 3;
const MOST_NODES = 1000;

/** What the trial start of a class needs. The scenario's own check reports wrong values later. */
function startIn(scenario: unknown): { readonly nodes: number; readonly options: object } {
  const { cluster_config: cluster, options } = isObject(scenario) ? scenario : {};
  const count = z.int().min(1).max(MOST_NODES).catch(USUAL_NODES);
  const nodes = count.parse(isObject(cluster) ? cluster['nodes'] : undefined);
  return { nodes, options: isObject(options) ? options : {} };
}

/** As `entryOf`, for a class. `given` has exports that a test passes beside the module's own. */
export function classEntry(
  load: LoadClass,
  name: string,
  path: string,
  scenario: unknown,
  given: Module = {},
): ProtocolEntry | string {
  try {
    const start = startIn(scenario);
    const loaded = load({ name, path, ...start });
    const { protocol, exported, seen, invariants, unpromised, searchRequests, voters } = loaded;
    const own = wrap(name, protocol, { ...exported, ...given });
    if (typeof own === 'string') return own;
    const kept = invariants.filter(({ id }) => !own.invariants.some((one) => one.id === id));
    const all = [...kept, ...own.invariants];
    const hasChecks = isObject(scenario) && CHECK_KEYS.some((key) => scenario[key] !== undefined);
    if (
      all.length + checksOfFields(seen).length === 0 &&
      !hasChecks &&
      !('invariants' in exported)
    ) {
      const fields = Object.keys(seen).join(', ');
      return (
        `nothing to check: observe of ${name} returns { ${fields} }. Return ` +
        '{ role, term, commitIndex, log }, { role, term } or { decisions }, export `invariants`, ' +
        'or add a workload'
      );
    }
    const entry: ProtocolEntry = {
      ...own,
      consistency: 'linearizable',
      invariants: all,
      unpromised,
      searchRequests,
      nodeKind: classKind,
      observedChecks: (wanted) => checksOfClass(wanted, entry, seen, start.nodes),
    };
    return withChecksOfVotes(entry, voters);
  } catch (error) {
    if (isSimulatorBug(error) || !(error instanceof Error)) throw error;
    if (error.name === 'ModuleError') return error.message;
    return `the module ${name} cannot be loaded: ${error.message}`;
  }
}

/** The required fields of an export, each with its check. */
type Parts = Readonly<Record<string, (part: unknown) => boolean>>;

const isFunction = (part: unknown) => typeof part === 'function';

const protocolParts: Parts = {
  'start (a function)': isFunction,
  'observe (a function)': isFunction,
  'onMessage (a table of handlers)': isObject,
  'onTimer (a table of handlers)': isObject,
};

const entryParts: Parts = {
  'create (a function)': isFunction,
  'options (a function)': isFunction,
  'optionsSchema (a zod object)': (part) => isObject(part) && isFunction(part['safeParse']),
  'invariants (a list)': (part) => Array.isArray(part) && part.every(isInvariant),
  'mutants (a list)': (part) => Array.isArray(part),
};

function lacking(whole: Record<string, unknown>, parts: Parts): string | null {
  const missing = Object.keys(parts).filter((part) => {
    const [field = ''] = part.split(' ');
    return parts[part]?.(whole[field]) !== true;
  });
  return missing.length === 0 ? null : missing.join(', no ');
}

function isInvariant(value: unknown): boolean {
  return isObject(value) && typeof value['id'] === 'string' && isFunction(value['create']);
}

/**
 * Builds an entry for a bare protocol. The scenario's options override `defaultOptions`, and each
 * must have the type of its default. An `entry` export has its own schema instead.
 */
function wrap(name: string, protocol: AnyProtocol, module: Module): ProtocolEntry | string {
  const { invariants: exported = [] } = module;
  const groups = [exported].flat();
  const titles = groups.flatMap((one) => (isObject(one) ? Object.keys(one) : []));
  const idsOf = plainIds('nodes', titles);
  const invariants = groups.flatMap((one): unknown => plainInvariants(name, one, idsOf) ?? [one]);
  if (!invariants.every(isInvariant)) {
    return (
      `the module ${name}: "invariants" must be a list of { id, title, create }, ` +
      'or an object that maps titles to functions of the nodes'
    );
  }
  const tolerates = tolerated.safeParse(module['tolerates']).data;
  if (tolerates === undefined) return wrongTolerances(name);
  const defaults = isObject(module['defaultOptions']) ? module['defaultOptions'] : {};
  const fields = Object.keys(defaults).map((field) => [field, like(defaults[field])] as const);
  return {
    name,
    description: protocol.paper,
    create: () => protocol,
    optionsSchema: z.strictObject(Object.fromEntries(fields)),
    options: (written) => ({ ...defaults, ...written }),
    consistency: 'eventual',
    invariants: guardedInvariants(name, invariants as Invariant[]),
    mutants: [],
    tolerates,
  };
}

const tolerated = z.array(z.enum(TOLERANCES)).default([]);

function wrongTolerances(name: string): string {
  return `the module ${name}: "tolerates" must be a list of some of ${TOLERANCES.join(', ')}`;
}

/**
 * A modified built-in protocol inherits the original's options and invariants. It does not inherit
 * the mutants, the tolerances or the assumptions of exhaustive search, which depend on its rules.
 */
function inheriting(own: ProtocolEntry, known: Catalogue): ProtocolEntry {
  const protocol = own.create([]);
  const original = known.protocols.get(protocol.name);
  if (original === undefined || original.create([]).paper !== protocol.paper) return own;
  const kept = original.invariants.filter(({ id }) => !own.invariants.some((one) => one.id === id));
  const invariants = [...guardedInvariants(own.name, kept), ...own.invariants];
  const entry = { ...original, name: own.name, create: () => protocol, invariants, mutants: [] };
  delete entry.exhaustion;
  return { ...entry, tolerates: own.tolerates ?? [] };
}

/**
 * The schema of an option: the type of its default, or any value if that is a list, object or null.
 */
function like(value: unknown): z.ZodType {
  if (typeof value === 'number') return z.number().optional();
  if (typeof value === 'boolean') return z.boolean().optional();
  return (typeof value === 'string' ? z.string() : z.unknown()).optional();
}
