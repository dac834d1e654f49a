/** Detects that a user's protocol is a Raft implementation, and adds Raft's invariants. */
import { anyRaft, everyNode, stepRules } from '../../../invariants/index.ts';
import type { AnyProtocol, Invariant } from '../../engine/index.ts';
import type { ProtocolEntry } from '../../scenario/index.ts';
import type { StartOf } from './own-defaults.ts';

export const RAFT_EARLY_WARNINGS: readonly string[] = stepRules.map(({ id }) => id);

/** Such a module may test something else, so a run without a leader is only a warning. */
const guess = { misfit: () => null, hasOtherChecks: true };

/** Whether the source says so. If not, what the nodes observe at their start decides. */
export function observesRaft(protocol: Pick<AnyProtocol, 'observe'>): boolean {
  const text = String(Reflect.get(protocol, 'observe'));
  return /\bcommitIndex\b/.test(text) && /\bterm\b/.test(text) && !/\bdecided\b/.test(text);
}

/** Adds Raft's invariants, except those whose ids the module already defines. */
export function withRaft(
  entry: ProtocolEntry,
  isDefault: boolean,
  startOf: StartOf,
): ProtocolEntry {
  const { invariants, unpromised = [] } = entry;
  const taken = new Set([...invariants, ...unpromised].map(({ id }) => id));
  const fresh = (some: readonly Invariant[]) => some.filter(({ id }) => !taken.has(id));
  const raft = anyRaft(isDefault);
  const safety = isDefault ? [] : fresh(anyRaft(true, { ...everyNode, guess }).invariants);
  const supposed = fresh(raft.invariants);
  return {
    ...entry,
    ...(supposed.length > 0 && { configure: waitingForLogs(entry, supposed, startOf) }),
    ...(safety.length > 0 && { configure: guessingUnlessNamed(entry, safety) }),
    invariants: [...invariants, ...supposed],
    unpromised: [...unpromised, ...fresh(raft.unpromised)],
  };
}

type Configure = NonNullable<ProtocolEntry['configure']>;

/** The nodes only show Raft's fields. A test that names an invariant says that they are a Raft. */
function guessingUnlessNamed(entry: ProtocolEntry, guessed: readonly Invariant[]): Configure {
  return (given, scenario) => {
    const config = entry.configure?.(given, scenario) ?? given;
    if (guessed.some(({ id }) => config.named?.has(id))) return config;
    const invariants = config.invariants.map(
      (one) => guessed.find(({ id }) => id === one.id) ?? one,
    );
    return { ...config, invariants };
  };
}

/** The source may only mention Raft's fields, so a node without a log is no server of Raft. */
function waitingForLogs(
  entry: ProtocolEntry,
  supposed: readonly Invariant[],
  startOf: StartOf,
): Configure {
  const read: typeof everyNode.read = (world, node) => {
    const seen = everyNode.read(world, node);
    return seen?.log ? seen : null;
  };
  const waiting = anyRaft(true, { ...everyNode, read, guess }).invariants;
  return (given, scenario) => {
    const config = entry.configure?.(given, scenario) ?? given;
    const others = config.invariants.filter(({ id }) => !supposed.some((one) => one.id === id));
    const isAsked =
      scenario.expect === 'violates' || supposed.some(({ id }) => config.named?.has(id));
    if (isAsked || others.length === 0) return config;
    const seen = startOf(scenario);
    if (seen.length === 0 || seen.some(({ log }) => log !== null)) return config;
    const isChosen = ({ id }: Invariant): boolean =>
      [supposed, config.invariants].every((some) => some.some((one) => one.id === id));
    return { ...config, invariants: [...others, ...waiting.filter(isChosen)] };
  };
}
