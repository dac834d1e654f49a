/**
 * What each node has said in any attempt, by its epoch at the time and by type. A node is correct
 * in most attempts, so this is a sample of all that it can say truthfully.
 */
import { hashPlain, isForkable, mix, mixString, type AnyMessage } from '../../engine/index.ts';
import { isSignature } from '../../faults/index.ts';
import type { Dice } from './dice.ts';

export const LIBRARY_BYTES = 16_000_000;
const SAMPLE_SIZE = 48;
/** Most messages are known already, so only one in this many is hashed. */
const SAMPLING = 8;
const MOST_SHAPES = 50_000;
/** The key of a table, such as a slot, a node or a digest, as opposed to the name of a field. */
const DATA_KEY = /[^A-Za-z_]/;

interface Entry {
  readonly message: AnyMessage;
  readonly hash: number;
  readonly bytes: number;
}

interface Sample {
  readonly type: string;
  readonly entries: Entry[];
}

export class Library {
  bytes = 0;
  /** By node, then by epoch. */
  private readonly samples: Map<number, Sample[]>[] = [];
  private readonly shapes = new Set<number>();

  add(node: number, epoch: number, message: AnyMessage, bytes: number, dice: Dice): void {
    const byEpoch = (this.samples[node] ??= new Map());
    const samples: Sample[] = byEpoch.get(epoch) ?? [];
    const entries = samples.find(({ type }) => type === message.type)?.entries ?? [];
    if (entries.length > 0 && dice.below(SAMPLING) > 0) return;
    const hash = unsignedHash(message, 0);
    if (entries.some((entry) => entry.hash === hash)) return;
    const place = entries.length < SAMPLE_SIZE ? entries.length : dice.below(SAMPLE_SIZE);
    const total = this.bytes + bytes - (entries[place]?.bytes ?? 0);
    if (total > LIBRARY_BYTES) return;
    if (entries.length === 0) byEpoch.set(epoch, [...samples, { type: message.type, entries }]);
    entries[place] = { message, hash, bytes };
    this.bytes = total;
    if (this.shapes.size < MOST_SHAPES) for (const one of shapesIn(message)) this.shapes.add(one);
  }

  /** A message of this epoch, or else of any. Default: of any type. */
  draw(node: number, epoch: number, dice: Dice, type?: string): AnyMessage | undefined {
    const byEpoch = this.samples[node];
    const samples = byEpoch?.get(epoch) ?? dice.anyOf([...(byEpoch?.values() ?? [])]);
    if (samples === undefined) return undefined;
    const sample =
      type === undefined ? dice.oneOf(samples) : samples.find((one) => one.type === type);
    return sample && dice.oneOf(sample.entries).message;
  }

  /**
   * Whether each value has a type that some true message had in that place. A handler need not
   * defend against data that a parser would reject.
   */
  isWellFormed(message: AnyMessage): boolean {
    return shapesIn(message).every((shape) => this.shapes.has(shape));
  }
}

/** Lies are signed anew, so messages that differ only in their signatures count as one. */
function unsignedHash(value: unknown, seed: number): number {
  if (typeof value !== 'object' || value === null || isForkable(value))
    return hashPlain(seed, value);
  let hash = mix(seed, 1);
  if (!isSignature(value)) for (const item of Object.values(value)) hash = unsignedHash(item, hash);
  return hash;
}

/** A hash for each value, of its path and its type. The type of a record is its set of fields. */
function shapesIn(message: AnyMessage): number[] {
  const shapes: number[] = [];
  const visit = (value: unknown, path: number): void => {
    if (Array.isArray(value)) {
      shapes.push(mixString(path, 'list'));
      for (const item of value) visit(item, mix(path, 0));
    } else if (typeof value !== 'object' || value === null || isForkable(value)) {
      shapes.push(mixString(path, value === null ? 'null' : typeof value));
    } else {
      let fields = 0;
      for (const key in value) {
        const field = DATA_KEY.test(key) ? 0 : mixString(0, key);
        fields ^= field;
        visit((value as Record<string, unknown>)[key], mix(path, field));
      }
      shapes.push(mix(~path, fields));
    }
  };
  visit(message, mixString(0, message.type));
  return shapes;
}
