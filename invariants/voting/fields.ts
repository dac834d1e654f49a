/** Reads the observed fields that `consensus/voting` needs. */
import { exactText, isObject, type NodeId } from '../../sim/engine/index.ts';
import { contentKey } from '../history/index.ts';
import { higher, isSameBallot, NO_BALLOT, readBallot, type Ballot, type Choose } from './ballot.ts';
import type { Quorums } from './quorums.ts';

export type Observed = Readonly<Record<string, unknown>>;

export const VOTING_FIELDS = {
  needed: ['decisions', 'promised', 'accepted'],
  optional: ['quorum', 'prepareQuorum', 'acceptQuorum', 'electorates', 'compacted'],
} as const;

/** The position of a promise that covers all positions. */
export const ALL = '';

export interface Value {
  /** Equal for equal values. */
  readonly key: string;
  readonly value: unknown;
}

export interface Vote extends Value {
  readonly ballot: Ballot;
}

/** What one node shows. The maps are by position. */
export interface Shown {
  readonly observed: Observed;
  readonly promised: ReadonlyMap<string, Ballot>;
  readonly accepted: ReadonlyMap<string, Vote>;
  readonly decisions: ReadonlyMap<string, Value>;
  readonly compacted: number | undefined;
  /** One for each electorate. Some may be those of later positions, so any of them may decide. */
  readonly quorums: readonly Quorums[];
}

const BALLOT = 'a number, [round, node] or { round, node }';

export function isSameVote(a: Omit<Vote, 'value'>, b: Omit<Vote, 'value'> | undefined): boolean {
  return a.key === b?.key && isSameBallot(a.ballot, b.ballot);
}

/** A vote is a promise for its position too. */
export function promiseAt({ promised, accepted }: Shown, position: string): Ballot {
  const promise = promised.get(position) ?? promised.get(ALL) ?? NO_BALLOT;
  return higher(promise, accepted.get(position)?.ballot);
}

/** Otherwise `quorums` only assumes a majority of all nodes. */
export function statesQuorums({ observed }: Shown): boolean {
  const fields = ['quorum', 'prepareQuorum', 'acceptQuorum', 'electorates'];
  return fields.some((field) => (observed[field] ?? null) !== null);
}

function isCompacted({ compacted }: Shown, position: string): boolean {
  return compacted !== undefined && position !== ALL && Number(position) <= compacted;
}

/** Whether the node has decided or compacted the position, and so needs no vote there. */
export function isClosed(shown: Shown, position: string): boolean {
  return shown.decisions.has(position) || isCompacted(shown, position);
}

export class FieldReader {
  /** The first problem of each field. With any, the result of `read` is incomplete. */
  readonly problems = new Map<string, string>();
  hasVoteForNull = false;
  private readonly observed: Observed;
  private readonly before: Shown | undefined;
  private readonly choose: Choose;

  constructor(observed: Observed, before: Shown | undefined, choose: Choose) {
    this.choose = choose;
    this.observed = observed;
    this.before = before;
  }

  read(nodes: readonly NodeId[]): Shown {
    const { observed, before } = this;
    const decisions = this.table('decisions', before?.decisions, (value, position) =>
      this.value(`decisions[${position}]`, value),
    );
    const promised = this.promises();
    const accepted = this.table('accepted', before?.accepted, (vote, position) =>
      this.vote(vote, position, promised.get(position) ?? promised.get(ALL)),
    );
    const quorums = this.quorums(nodes);
    const compacted = this.integer('compacted', -1);
    return { observed, promised, accepted, decisions, compacted, quorums };
  }

  private promises(): ReadonlyMap<string, Ballot> {
    const { promised } = this.observed;
    const ballot = readBallot(promised, this.choose);
    if (ballot !== undefined && !this.hasPositions(promised)) return new Map([[ALL, ballot]]);
    if (isObject(promised) && !Array.isArray(promised)) {
      return this.table('promised', this.before?.promised, (one, position) =>
        this.ballot(`promised[${position}]`, one),
      );
    }
    this.refuse('promised', promised, `null, a ballot (${BALLOT}), or an object of ballots`);
    return new Map();
  }

  /** Tells the promises of two positions, such as `{ leader: 3, config: 1 }`, from a pair. */
  private hasPositions(promised: unknown): boolean {
    if (!isObject(promised) || Array.isArray(promised)) return false;
    const areNumbers = Object.values(promised).every((one) => typeof one === 'number');
    if (!areNumbers || 'round' in promised) return false;
    const { accepted, decisions } = this.observed;
    const isPosition = (key: string): boolean =>
      [accepted, decisions].some((table) => Object.hasOwn(Object(table) as object, key));
    if (Object.keys(promised).some(isPosition)) return true;
    // Only a vote shows which of the two it is. A problem ends the reading that it refutes.
    if (!Object.values(Object(accepted) as object).some(isObject)) return this.choose('isTable');
    if (Object.keys(promised).some((key) => this.before?.promised.has(key))) {
      this.refuse('promised', promised, '{ round, node }, or a ballot for each accepted position');
    }
    return false;
  }

  /** It does not read the unchanged items of a frozen observation again. */
  private table<Item>(
    field: string,
    known: ReadonlyMap<string, Item> | undefined,
    readItem: (item: unknown, position: string) => Item | undefined,
  ): ReadonlyMap<string, Item> {
    const table = this.observed[field] as Observed;
    const previous = this.before?.observed[field] as Observed | undefined;
    const old = Object.isFrozen(this.before?.observed) ? previous : undefined;
    if (known !== undefined && old !== undefined && table === old) return known;
    const items = new Map<string, Item>();
    if (!Array.isArray(table) && (!isObject(table) || Symbol.iterator in table)) {
      this.refuse(field, table, 'an array or object with an item for each position');
      return items;
    }
    for (const [position, given] of Object.entries(table)) {
      if (given === null || given === undefined) continue;
      const item = given === old?.[position] ? known?.get(position) : readItem(given, position);
      if (item !== undefined) items.set(position, item);
    }
    return items;
  }

  private vote(vote: unknown, position: string, promise = NO_BALLOT): Vote | undefined {
    const place = `accepted[${position}]`;
    if (!isObject(vote) || !('value' in vote) || !('ballot' in vote)) {
      return this.refuse(place, vote, '{ ballot, value } or null');
    }
    const ballot = this.ballot(`${place}.ballot`, vote['ballot']);
    const value = this.value(`${place}.value`, vote['value']);
    if (ballot === undefined || value === undefined) return undefined;
    // Many acceptors begin with such a placeholder.
    if (value.value === null && ballot.round <= 0) return undefined;
    this.hasVoteForNull ||= value.value === null;
    const areSet = [ballot, promise].every(({ round }) => round > 0 && round < Infinity);
    if (!areSet || typeof ballot.node === typeof promise.node) return { ...value, ballot };
    return this.refuse(`${place}.ballot`, vote['ballot'], 'a ballot of the same form as promised');
  }

  private ballot(place: string, given: unknown): Ballot | undefined {
    return readBallot(given, this.choose) ?? this.refuse(place, given, BALLOT);
  }

  private value(place: string, value: unknown): Value | undefined {
    const key = value === undefined ? null : contentKey(value);
    return key === null ? this.refuse(place, value, 'plain data') : { key, value };
  }

  private integer(field: string, least: number): number | undefined {
    const given = this.observed[field];
    if (given === undefined || given === null) return undefined;
    if (typeof given === 'number' && Number.isInteger(given) && given >= least) return given;
    return this.refuse(field, given, `an integer of at least ${least}`);
  }

  private quorums(nodes: readonly NodeId[]): Quorums[] {
    const quorum = this.integer('quorum', 1);
    const prepare = this.integer('prepareQuorum', 1) ?? quorum;
    const accept = this.integer('acceptQuorum', 1) ?? quorum;
    return (this.groups(nodes) ?? [nodes]).map((members) => {
      const majority = Math.floor(members.length / 2) + 1;
      return { members, prepare: prepare ?? majority, accept: accept ?? majority };
    });
  }

  private groups(nodes: readonly NodeId[]): NodeId[][] | undefined {
    const { electorates } = this.observed;
    if (electorates === undefined || electorates === null) return undefined;
    const isGroup = (group: unknown): group is NodeId[] =>
      Array.isArray(group) && group.every((id: NodeId) => nodes.includes(id));
    if (Array.isArray(electorates) && electorates.every(isGroup)) {
      return electorates.filter((group) => group.length > 0).map((group) => [...group]);
    }
    return this.refuse('electorates', electorates, "lists of nodes, such as [['n1', 'n2']]");
  }

  private refuse(place: string, given: unknown, expected: string): undefined {
    const [field = place] = place.split('[', 1);
    if (this.problems.has(field)) return;
    const found = given === undefined ? 'missing' : exactText(given);
    this.problems.set(field, `${place} is ${found}, expected ${expected}`);
  }
}
