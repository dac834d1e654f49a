/** Detects that a user's protocol is a Raft implementation, and adds Raft's invariants. */
import { anyRaft, everyNode, isRaftObservation, stepRules } from '../../../invariants/index.ts';
import { timed, World } from '../../engine/index.ts';
import type { AnyProtocol, Invariant, Observation, WorldConfig } from '../../engine/index.ts';
import type { ProtocolEntry, Scenario } from '../../scenario/index.ts';

export const RAFT_EARLY_WARNINGS: readonly string[] = stepRules.map(({ id }) => id);

/** Such a module may test something else, so a run without a leader is only a warning. */
const guess = { misfit: () => null, hasOtherChecks: true };

/** Whether the source says so. If not, `withRaft` looks at what the nodes observe. */
export function observesRaft(protocol: Pick<AnyProtocol, 'observe'>): boolean {
  const text = String(Reflect.get(protocol, 'observe'));
  return /\bcommitIndex\b/.test(text) && /\bterm\b/.test(text) && !/\bdecided\b/.test(text);
}

/** Adds Raft's invariants, except those whose ids the module already defines. */
export function withRaft(entry: ProtocolEntry, isDefault: boolean): ProtocolEntry {
  const { invariants, unpromised = [] } = entry;
  const taken = new Set([...invariants, ...unpromised].map(({ id }) => id));
  const fresh = (some: readonly Invariant[]) => some.filter(({ id }) => !taken.has(id));
  const raft = anyRaft(isDefault);
  const safety = isDefault ? [] : fresh(anyRaft(true, { ...everyNode, guess }).invariants);
  const supposed = fresh(raft.invariants);
  return {
    ...entry,
    ...(supposed.length > 0 && { configure: waitingForLogs(entry, supposed) }),
    ...(safety.length > 0 && { configure: addingIfObserved(entry, safety) }),
    invariants: [...invariants, ...supposed],
    unpromised: [...unpromised, ...fresh(raft.unpromised)],
  };
}

type Configure = NonNullable<ProtocolEntry['configure']>;

function addingIfObserved(entry: ProtocolEntry, safety: readonly Invariant[]): Configure {
  const observationsIn = firstObservations();
  return (given, scenario) => {
    const config = entry.configure?.(given, scenario) ?? given;
    const seen = observationsIn(config, scenario);
    if (seen.length < config.nodes || !seen.every(isRaftObservation)) return config;
    const showsHarm = typeof scenario.expect === 'object' || scenario.mutants.length > 0;
    const added = safety.filter(
      ({ id, isEarlyWarning }) =>
        scenario.skip?.includes(id) !== true && !(isEarlyWarning && showsHarm),
    );
    if (scenario.invariants === undefined) {
      return { ...config, invariants: [...config.invariants, ...added] };
    }
    const unlisted = added.filter(({ id }) => !config.invariants.some((one) => one.id === id));
    return { ...config, unlisted: [...(config.unlisted ?? []), ...unlisted] };
  };
}

/** The source may only mention Raft's fields, so a node without a log is no server of Raft. */
function waitingForLogs(entry: ProtocolEntry, supposed: readonly Invariant[]): Configure {
  const read: typeof everyNode.read = (world, node) => {
    const seen = everyNode.read(world, node);
    return seen?.log ? seen : null;
  };
  const waiting = anyRaft(true, { ...everyNode, read, guess }).invariants;
  const observationsIn = firstObservations();
  return (given, scenario) => {
    const config = entry.configure?.(given, scenario) ?? given;
    const others = config.invariants.filter(({ id }) => !supposed.some((one) => one.id === id));
    if (scenario.invariants !== undefined || others.length === 0) return config;
    if (supposed.some(({ id }) => expectsViolation(scenario, id))) return config;
    const seen = observationsIn(config, scenario);
    if (seen.length === 0 || seen.some(({ log }) => log !== null)) return config;
    const isChosen = ({ id }: Invariant): boolean =>
      [supposed, config.invariants].every((some) => some.some((one) => one.id === id));
    return { ...config, invariants: [...others, ...waiting.filter(isChosen)] };
  };
}

function expectsViolation({ expect }: Scenario, id: string): boolean {
  return (typeof expect === 'object' ? expect[id] : expect) === 'violates';
}

/** Returns what the nodes observe at their start. It starts them once for each setting. */
export function firstObservations(): (config: WorldConfig, scenario: Scenario) => Observation[] {
  const known = new Map<string, Observation[]>();
  return (config, { options }) => {
    const key = JSON.stringify([config.nodes, options]);
    const seen = known.get(key) ?? observedAtStart(config);
    known.set(key, seen);
    return seen;
  };
}

function observedAtStart(config: WorldConfig): Observation[] {
  try {
    const bare = { ...config, invariants: [], clients: null, director: null, adversary: null };
    const { nodes, protocol } = new World(bare, timed);
    return nodes.flatMap(({ state }) => (state === null ? [] : protocol.observe(state)));
  } catch {
    // The run itself meets the same error, and reports it with its seed.
    return [];
  }
}
