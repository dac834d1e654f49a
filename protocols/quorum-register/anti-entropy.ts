/**
 * Anti-entropy (Demers et al., Epidemic Algorithms, PODC 1987, §1.3): two replicas compare all that
 * they hold, whether anybody reads it or not. As in Dynamo (SOSP 2007, §4.7) they compare hashes
 * first, and send only what lies under those that differ; their Merkle tree has one level here.
 */
import { finish, mixString, type NodeId } from '../../sim/engine/index.ts';
import { drawPeer } from '../common/index.ts';
import {
  initial,
  type Difference,
  type Digest,
  type KeyedVersion,
  type RegisterEffects,
  type Repair,
} from './messages.ts';
import type { RegisterOptions } from './options.ts';
import type { RegisterRules } from './rules.ts';
import { persist, take, type RegisterState } from './state.ts';

/** Keys are spread over so many leaves. */
const LEAVES = 16;

export function restartAntiEntropy(
  { antiEntropyMs }: RegisterOptions,
  effects: RegisterEffects,
): void {
  if (antiEntropyMs !== null) effects.setTimer('anti-entropy', antiEntropyMs, antiEntropyMs);
}

export function onAntiEntropyTimer(
  rules: RegisterRules,
  state: RegisterState,
  effects: RegisterEffects,
): void {
  const peer = drawPeer(state.nodes, effects);
  if (peer !== undefined) effects.send(peer, { type: 'Digest', hashes: hashesOf(rules, state) });
  restartAntiEntropy(state.options, effects);
}

/** Whoever holds the same says nothing. */
export function onDigest(
  rules: RegisterRules,
  state: RegisterState,
  from: NodeId,
  { hashes }: Digest,
  effects: RegisterEffects,
): void {
  const leaves = hashesOf(rules, state).flatMap((own, leaf) => (own === hashes[leaf] ? [] : leaf));
  if (leaves.length === 0) return;
  effects.send(from, { type: 'Difference', leaves, versions: versionsIn(state, leaves) });
}

/** Takes what is newer there, and sends what is newer here. */
export function onDifference(
  rules: RegisterRules,
  state: RegisterState,
  from: NodeId,
  { leaves, versions: theirs }: Difference,
  effects: RegisterEffects,
): void {
  takeAll(rules, state, theirs, effects);
  const held = new Map(theirs.map(({ key, version }) => [key, version]));
  const versions = versionsIn(state, leaves).filter(({ key, version }) =>
    rules.replicaTakes(held.get(key) ?? initial, version),
  );
  if (versions.length > 0) effects.send(from, { type: 'Repair', versions });
}

export function onRepair(
  rules: RegisterRules,
  state: RegisterState,
  { versions }: Repair,
  effects: RegisterEffects,
): void {
  takeAll(rules, state, versions, effects);
}

function takeAll(
  rules: RegisterRules,
  state: RegisterState,
  versions: readonly KeyedVersion[],
  effects: RegisterEffects,
): void {
  const taken = versions.filter(({ key, version }) => take(rules, state, key, version));
  if (taken.length > 0) persist(rules, state, effects);
}

/** Sums, so that the order of the keys does not count; 0 for a leaf without any. */
function hashesOf(rules: RegisterRules, state: RegisterState): number[] {
  const hashes = new Array<number>(LEAVES).fill(0);
  for (const [key, version] of state.registers.entries()) {
    const leaf = leafOf(key);
    hashes[leaf] = ((hashes[leaf] as number) + rules.fingerprint(key, version)) | 0;
  }
  return hashes;
}

function versionsIn(state: RegisterState, leaves: readonly number[]): KeyedVersion[] {
  return [...state.registers.entries()]
    .map(([key, version]) => ({ key, version }))
    .filter(({ key }) => leaves.includes(leafOf(key)))
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
}

function leafOf(key: string): number {
  return (finish(mixString(0, key)) >>> 0) % LEAVES;
}
