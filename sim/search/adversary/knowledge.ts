/** What the adversary learns about a protocol, and shares between its attempts. */
import { finish, mixString, type World } from '../../engine/index.ts';
import { Conflicts } from './conflicts.ts';
import { Dice } from '../attack/dice.ts';
import { Library } from './library.ts';

const MOST_KINDS = 512;
const MOST_EFFECTS = 50_000;

type Fields = Readonly<Record<string, unknown>>;

export class Knowledge {
  /** Each run brings its own. */
  dice = new Dice(0);
  /** Calls of handlers, those on copies included. */
  steps = 0;
  /** The sizes of all states and messages that were read. */
  bytesRead = 0;
  readonly library = new Library();
  readonly conflicts: Conflicts;
  /** By name: the longest time for which a timer has been set, in microseconds. */
  readonly durations = new Map<string, number>();
  /** The kind of a step is its message or timer, the fields that it assigns, and what it sends. */
  private readonly kinds = new Map<number, number>();
  /** By a later kind, then by an earlier one: how many attempts had both in this order. */
  private readonly pairVisits: Int32Array[] = [];
  /** How many lies have had each effect; see `effectOf` in lie-finder.ts. */
  private readonly effects = new Map<number, number>();

  constructor({ nodeIds, protocol }: World) {
    this.conflicts = new Conflicts(nodeIds, protocol.durable);
  }

  /** Adds a kind to those of an attempt. If it is new there, also adds the pairs that it ends. */
  countKind(hash: number, kinds: number[], pairs: number[]): void {
    const kind = this.kinds.get(hash) ?? this.kinds.size;
    if (kind >= MOST_KINDS || kinds.includes(kind)) return;
    this.kinds.set(hash, kind);
    kinds.push(kind);
    const visits = (this.pairVisits[kind] ??= new Int32Array(MOST_KINDS));
    for (const earlier of kinds) {
      visits[earlier] = (visits[earlier] as number) + 1;
      pairs.push(kind * MOST_KINDS + earlier);
    }
  }

  countEffect(effect: number): void {
    if (this.effects.size < MOST_EFFECTS) this.effects.set(effect, this.liesWith(effect) + 1);
  }

  liesWith(effect: number): number {
    return this.effects.get(effect) ?? 0;
  }

  visitsOf(pair: number): number {
    return this.pairVisits[Math.floor(pair / MOST_KINDS)]?.[pair % MOST_KINDS] ?? 0;
  }
}

/** A hash of which fields a step has assigned, and in which direction. It is 0 if none. */
export function assignments(before: Fields, after: Fields | null): number {
  let hash = 0;
  for (const field in after) {
    if (before[field] === after[field]) continue;
    hash ^= finish(mixString(mixString(0, directionOf(before[field], after[field])), field));
  }
  return hash;
}

function directionOf(was: unknown, now: unknown): string {
  if (typeof was === 'number' && typeof now === 'number') return now < was ? 'down' : 'up';
  if (now === null) return 'clear';
  return was === null ? 'set' : 'other';
}
