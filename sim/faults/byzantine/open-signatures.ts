/**
 * Signs the lies to a class, which cannot be asked what it will verify unless it is rebuilt. The
 * sender leaves the content of its signature open, and the first `verify` settles it for good. The
 * sender has the key, so it could have signed that content beforehand.
 */
import type { Signature, World } from '../../engine/index.ts';
import { signatureKey } from './memory.ts';

/** Each subclass decides which signatures of a lie are new. */
export abstract class OpenSignatures {
  /** By open signature: the true tag of the content that it covers, or null until that is known. */
  protected contents = new Map<string, number | null>();

  /** Notes a true message. */
  abstract saw(world: World, message: unknown): void;

  /** Prepares the signatures that must be new. The same object if there are none. */
  abstract signed<T>(world: World, lie: T, mayRenew: (signature: Signature) => boolean): T;

  /** Opens them when the lie is told. `owned` are the signers whose keys its sender has. */
  abstract opened<T>(world: World, lie: T, owned: readonly string[]): T;

  abstract fork(): OpenSignatures;

  has(signature: Signature): boolean {
    return this.contents.has(signatureKey(signature));
  }

  /** Whether a node has verified this open signature. */
  isSettled(signature: Signature): boolean {
    return (this.contents.get(signatureKey(signature)) ?? null) !== null;
  }

  covers(signature: Signature, trueTag: number, settles: boolean): boolean {
    if (this.contents.size === 0) return false;
    const key = signatureKey(signature);
    const content = this.contents.get(key);
    if (content === null && settles) this.contents.set(key, trueTag);
    return content === null || content === trueTag;
  }
}
