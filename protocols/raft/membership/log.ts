/**
 * Configurations in the log: extended Raft paper §6, dissertation §4.1. A server uses the latest
 * configuration in its log, whether or not the entry is committed.
 */
import type { NodeId } from '../../../sim/engine/index.ts';
import { membersOf, votersOnly, type ConfigurationAt } from './configuration.ts';
import type { Entry, RaftEffects } from '../messages.ts';
import type { RaftOptions } from '../options.ts';
import type { RaftRules } from '../rules.ts';
import { configurationOf, type Progress, type RaftState } from '../state.ts';

/** The snapshot's configuration, or the initial one if there is no snapshot. */
export function baseConfiguration(
  rules: RaftRules,
  lastConfig: ConfigurationAt | null,
  options: RaftOptions,
  effects: Pick<RaftEffects, 'nodes' | 'self'>,
): ConfigurationAt {
  if (lastConfig !== null) return lastConfig;
  const voters = rules.firstMembers(options.members, effects.nodes, effects.self);
  return Object.freeze({ index: 0, configuration: votersOnly(voters) });
}

/** The configurations of a starting server: its snapshot's, then those in its log. */
export function configurationsFrom(
  base: ConfigurationAt,
  log: RaftState['log'],
): readonly ConfigurationAt[] {
  return Object.freeze([base, ...configurationsIn(log, base.index + 1)]);
}

/** Updates the configurations after the log was appended to or truncated from `first` on. */
export function followLog(rules: RaftRules, state: RaftState, first: number): void {
  const kept = rules.configurationsKept(state.configurations, first - 1);
  const added = configurationsIn(state.log, first);
  if (added.length === 0 && kept === state.configurations) return;
  setConfigurations(state, [...kept, ...added]);
}

/** Updates the configurations after a snapshot replaced a log prefix (dissertation §5.1). */
export function followSnapshot(state: RaftState, base: ConfigurationAt): void {
  const later = configurationsIn(state.log, state.log.firstIndex);
  if (later.length === 0 && state.configurations.length === 1 && base.index === 0) return;
  setConfigurations(state, [base, ...later]);
}

/** The configuration in effect at `index`, which must not be below the log's base. */
export function configurationAt(state: RaftState, index: number): ConfigurationAt {
  const { configurations } = state;
  let at = configurations.length - 1;
  while (at > 0 && (configurations[at] as ConfigurationAt).index > index) at--;
  return configurations[at] as ConfigurationAt;
}

/** After compaction, discards configurations that no truncation can restore. */
export function forgetCompacted(state: RaftState): void {
  const { configurations, log } = state;
  const [, second] = configurations;
  if (second === undefined || second.index > log.baseIndex) return;
  const base = configurationAt(state, log.baseIndex);
  state.configurations = Object.freeze(configurations.slice(configurations.indexOf(base)));
}

/** Adapts a leader's progress table to `members`. Existing rows stay; new ones get `nextIndex`. */
export function followMembers(
  progress: Readonly<Record<NodeId, Progress>>,
  members: readonly NodeId[],
  nextIndex: number,
): Record<NodeId, Progress> {
  const rows = members.map((server): [NodeId, Progress] => {
    const fresh = { nextIndex, matchIndex: 0, active: true, snapshot: null };
    return [server, progress[server] ?? fresh];
  });
  return Object.fromEntries(rows);
}

function setConfigurations(state: RaftState, configurations: readonly ConfigurationAt[]): void {
  const before = configurationOf(state);
  state.configurations = Object.freeze(configurations);
  const configuration = configurationOf(state);
  if (configuration === before || state.role !== 'leader') return;
  state.progress = followMembers(state.progress, membersOf(configuration), state.log.lastIndex);
}

/** Called after every append, so it allocates nothing if there are no configurations. */
function configurationsIn(log: RaftState['log'], first: number): readonly ConfigurationAt[] {
  let found: ConfigurationAt[] | null = null;
  for (let index = Math.max(first, log.firstIndex); index <= log.lastIndex; index++) {
    const { configuration } = log.at(index) as Entry; // It is within the log.
    if (configuration === undefined) continue;
    found ??= [];
    found.push(Object.freeze({ index, configuration }));
  }
  return found ?? none;
}

const none: readonly ConfigurationAt[] = Object.freeze([]);
