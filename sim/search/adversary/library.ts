/**
 * What each node has said in any attempt, by its epoch at the time and by type. A node is correct
 * in most attempts, so this is a sample of all that it can say truthfully.
 */
import { hashPlain, isForkable, mix, type AnyMessage } from '../../engine/index.ts';
import { Forms, isSignature } from '../../faults/index.ts';
import type { Dice } from '../attack/dice.ts';

export const LIBRARY_BYTES = 16_000_000;
const SAMPLE_SIZE = 48;
/** Most messages are known already, so only one in this many is hashed. */
const SAMPLING = 8;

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
  readonly forms = new Forms();
  /** By node, then by epoch. */
  private readonly samples: Map<number, Sample[]>[] = [];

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
    this.forms.add(message);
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
}

/** Lies are signed anew, so messages that differ only in their signatures count as one. */
function unsignedHash(value: unknown, seed: number): number {
  if (typeof value !== 'object' || value === null || isForkable(value))
    return hashPlain(seed, value);
  let hash = mix(seed, 1);
  if (!isSignature(value)) for (const item of Object.values(value)) hash = unsignedHash(item, hash);
  return hash;
}
