/** Reads the observed fields that `consensus/locks` needs. */
import { exactText, isObject } from '../../sim/engine/index.ts';
import { contentKey } from '../history/index.ts';

export const LOCK_FIELDS = ['lock', 'votes', 'parents', 'quorum'];

/** The key of a vote for no value. */
export const NIL = '';

/** A vote or a lock. */
export interface Choice {
  /** Null in a chain, whose locks are not of one height. */
  readonly height: number | null;
  readonly view: number;
  /** Equal for equal values. */
  readonly key: string;
  readonly text: string;
  /** Its further fields, such as `type`, which tell a prevote from a precommit. */
  readonly phase: string;
}

export function isSameChoice(one: Choice | null, other: Choice | null): boolean {
  return one?.height === other?.height && one?.view === other?.view && one?.key === other?.key;
}

const FORM = '{ height, view, value }, or { view, value } beside the field `parents`';

/** Each method throws the result of `mistake` if its field has another form. */
export class LockFields {
  private readonly observed: Readonly<Record<string, unknown>>;
  private readonly mistake: (problem: string) => Error;
  private readonly parents: Readonly<Record<string, unknown>> | undefined;

  constructor(observed: Readonly<Record<string, unknown>>, mistake: (problem: string) => Error) {
    this.observed = observed;
    this.mistake = mistake;
    const { parents } = observed;
    if (parents !== undefined && (!isObject(parents) || Symbol.iterator in parents)) {
      throw this.refusal('parents', parents, "an object with the id of each block's parent");
    }
    this.parents = parents;
  }

  quorum(): number {
    const { quorum } = this.observed;
    if (typeof quorum === 'number' && Number.isInteger(quorum) && quorum > 0) return quorum;
    throw this.refusal('quorum', quorum, 'the number of replicas in a quorum');
  }

  lock(): Choice | null {
    const { lock } = this.observed;
    if (lock === null) return null;
    const choice = this.choice('lock', lock, `null, ${FORM}`);
    return choice.key === NIL ? null : choice;
  }

  /** The votes after the first `known`, of which `last` is the last. */
  votesAfter(known: number, last: Choice | null): Choice[] {
    const { votes } = this.observed;
    if (!Array.isArray(votes)) throw this.refusal('votes', votes, `a list of ${FORM}`);
    const voteAt = (index: number): Choice => this.choice(`votes[${index}]`, votes[index], FORM);
    // A vote that no observation shows would be missing from the proof of a later one.
    if (known > 0 && (votes.length < known || !isSameChoice(voteAt(known - 1), last))) {
      throw this.mistake("votes has lost a vote; list all since the node's start, oldest first");
    }
    return votes.slice(known).map((_, i) => voteAt(known + i));
  }

  /** The key of a value, and in a chain those of the blocks that it extends, as far as known. */
  branchOf({ key }: Choice): string[] {
    const { parents = {} } = this;
    const branch = new Set([key]);
    for (const id of branch) {
      const parent = Object.hasOwn(parents, id) ? (parents[id] ?? NIL) : NIL;
      if (parent !== NIL) branch.add(this.id(`parents[${id}]`, parent));
    }
    return [...branch];
  }

  private choice(place: string, given: unknown, form: string): Choice {
    if (!isObject(given)) throw this.refusal(place, given, form);
    const { height: _, view, value, ...further } = given;
    const isChain = this.parents !== undefined;
    const height = isChain ? null : given['height'];
    const hasHeight = isChain || Number.isFinite(height);
    if (!hasHeight || !Number.isFinite(view) || value === undefined) {
      throw this.refusal(place, given, form);
    }
    const key = this.keyOf(`${place}.value`, value);
    const phase = exactText(further);
    const text = exactText(value);
    return { height: height as number | null, view: view as number, key, text, phase };
  }

  private keyOf(place: string, value: unknown): string {
    if (value === null) return NIL;
    if (this.parents !== undefined) return this.id(place, value);
    const key = contentKey(value);
    if (key === null) throw this.refusal(place, value, 'plain data');
    return key;
  }

  private id(place: string, given: unknown): string {
    if (typeof given === 'string' || typeof given === 'number') return String(given);
    throw this.refusal(place, given, "a block's id, as a string or a number");
  }

  private refusal(place: string, given: unknown, expected: string): Error {
    const found = given === undefined ? 'missing' : exactText(given);
    return this.mistake(`${place} is ${found}, expected ${expected}`);
  }
}
