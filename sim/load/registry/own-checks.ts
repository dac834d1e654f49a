/** Offers the checks of consensus to a user's class or protocol. */
import {
  agreement,
  ifFieldsFit,
  LOCK_FIELDS,
  locksOf,
  oneVoteOf,
} from '../../../invariants/index.ts';
import { replicaIn, sameDataOf, VOTING_FIELDS, votingOf } from '../../../invariants/index.ts';
import type { Decisions, VoteSource } from '../../../invariants/index.ts';
import { clone, ModuleError, type Invariant } from '../../engine/index.ts';
import type { ProtocolEntry } from '../../scenario/index.ts';
import { misspelt } from '../../support/suggest/index.ts';

/** Adds the checks of votes, except those whose ids the module already defines. */
export function withChecksOfVotes(entry: ProtocolEntry, voters: VoteSource): ProtocolEntry {
  const { needed, optional } = VOTING_FIELDS;
  return offering(entry, [
    oneVoteOf(voters),
    locksOf(voters, (fields) => misspellingsIn(fields, LOCK_FIELDS)),
    votingOf(voters, (fields) => misspellingsIn(fields, [...needed, ...optional])),
  ]);
}

/** Adds all that a class gets, for a protocol. */
export function withChecksOfFields(entry: ProtocolEntry): ProtocolEntry {
  const mistake = (text: string): Error => new ModuleError(entry.name, 'observe', text);
  const observe: VoteSource['observe'] = (state, { protocol }) => ({ ...protocol.observe(state) });
  const agreed: Invariant = {
    ...agreement(() => []),
    create: (world) =>
      agreement(
        (state: object) => (observe(state, world)?.['decisions'] ?? []) as Decisions,
      ).create(world),
  };
  const sameData = sameDataOf((world, node) => {
    const state = world.nodes[node]?.state;
    const replica = state && replicaIn(observe(state, world) ?? {}, mistake);
    // Later events change the state in place.
    return replica ? clone(replica) : null;
  });
  const voters = { observe, isWorking: () => false, mistake };
  return withChecksOfVotes(offering(entry, [agreed, sameData]), voters);
}

function offering(entry: ProtocolEntry, checks: readonly Invariant[]): ProtocolEntry {
  const { invariants, unpromised = [] } = entry;
  const taken = new Set([...invariants, ...unpromised].map(({ id }) => id));
  const fresh = checks.filter(({ id }) => !taken.has(id)).map(ifFieldsFit);
  return { ...entry, unpromised: [...unpromised, ...fresh] };
}

/** A misspelt optional field would leave its default in force. */
function misspellingsIn(fields: readonly string[], known: readonly string[]): string[] {
  const absent = known.filter((field) => !fields.includes(field));
  const lettersOf = (word: string): string =>
    word
      .split('')
      .toSorted((a, b) => (a < b ? -1 : 1))
      .join('');
  return fields.flatMap((field) => {
    const reordered = absent.filter((name) => lettersOf(name) === lettersOf(field));
    const near = [...misspelt(field, absent, 1), ...reordered];
    return near.map(
      (meant) => `${field} is not read: rename ${field} to ${meant} if that is meant`,
    );
  });
}
