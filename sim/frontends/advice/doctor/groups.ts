/** Finds the group of nodes that decides, which is often not the whole cluster, and its quorums. */
import { factsOf, type ProtocolEntry, type Scenario } from '../../../scenario/index.ts';
import { calculateQuorum } from '../../../advisor/index.ts';

export interface Group {
  readonly members: number;
  /** What `members` counts: "nodes", "replicas of a key". */
  readonly what: string;
  /** The option that defines the group, or null if all nodes decide. */
  readonly option: string | null;
}

type Options = Readonly<Record<string, unknown>>;

/** Options that list the deciding nodes, with the noun for their members. */
const lists = { acceptors: 'acceptors', members: 'members', directory: 'directory nodes' };

/** The smallest group on which the data depends. */
export function groupOf(entry: ProtocolEntry, scenario: Scenario): Group {
  const { nodes } = scenario.cluster_config;
  const chosen = optionsOf(entry, scenario);
  const { copies, groups } = chosen;
  if (typeof copies === 'number') {
    const { members } = chosen;
    const ring = Array.isArray(members) ? members.length : nodes;
    return { members: Math.min(copies, ring), what: 'replicas of a key', option: 'copies' };
  }
  if (Array.isArray(groups)) {
    const sizes = groups.map((group: Options) => lengthOf(group['members'])).filter((n) => n > 0);
    if (sizes.length > 0)
      return { members: Math.min(...sizes), what: 'nodes of a group', option: 'groups' };
  }
  for (const [name, what] of Object.entries(lists)) {
    const members = lengthOf(chosen[name]);
    if (members > 0) return { members, what, option: name };
  }
  return { members: nodes, what: 'nodes', option: null };
}

function lengthOf(list: unknown): number {
  return Array.isArray(list) ? list.length : 0;
}

/** Pairs of options whose quorums must intersect. */
const pairs = [
  ['read_quorum', 'write_quorum'],
  ['prepare_quorum', 'accept_quorum'],
] as const;

export interface Quorums {
  readonly names: readonly [string, string];
  readonly sizes: readonly [number, number];
  readonly intersect: boolean;
}

/** Returns the two quorums that must intersect, or null if the protocol has no such options. */
export function quorumsOf(entry: ProtocolEntry, scenario: Scenario): Quorums | null {
  const names = pairs.find((pair) => pair.every((name) => name in entry.optionsSchema.shape));
  if (names === undefined) return null;
  const { members } = groupOf(entry, scenario);
  const chosen = optionsOf(entry, scenario);
  const sizeOf = (name: string) =>
    Number(chosen[name] ?? scenario.options[name] ?? calculateQuorum(members));
  const sizes = [sizeOf(names[0]), sizeOf(names[1])] as const;
  return { names, sizes, intersect: sizes[0] + sizes[1] > members };
}

/** Returns minimally changed options whose quorums intersect, or null if they already do. */
export function intersectingQuorums(entry: ProtocolEntry, scenario: Scenario): Options | null {
  const quorums = quorumsOf(entry, scenario);
  if (quorums === null || quorums.intersect) return null;
  const { members } = groupOf(entry, scenario);
  const majority = calculateQuorum(members);
  const {
    names: [one, other],
    sizes: [first, second],
  } = quorums;
  if (second >= majority) return { ...scenario.options, [one]: members + 1 - second };
  if (first >= majority) return { ...scenario.options, [other]: members + 1 - first };
  return { ...scenario.options, [one]: majority, [other]: majority };
}

/** Returns the effective options, including defaults, under their snake_case names. */
export function optionsOf(entry: ProtocolEntry, scenario: Scenario): Options {
  const chosen = entry.options(scenario.options, factsOf(scenario), scenario.mutants) as Options;
  const written = (name: string) =>
    name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
  return Object.fromEntries(Object.entries(chosen).map(([name, value]) => [written(name), value]));
}
