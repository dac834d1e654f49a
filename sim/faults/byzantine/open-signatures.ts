/**
 * Signs the lies to a class, which cannot be asked what it will verify unless it is rebuilt. The
 * sender leaves the content of its signature open, and the first `verify` settles it for good. The
 * sender has the key, so it could have signed that content beforehand.
 *
 * Every signature of a lie's sender is renewed, so nothing depends on what a signature covers. Only
 * a true record with a correct node's signature stays whole, because that signature may cover it.
 */
import { contentHash, signAs, type Signature, type World } from '../../engine/index.ts';
import { signatureKey } from './memory.ts';
import { isPart } from './parts.ts';
import { withSignatures } from './signatures.ts';
import { isSeal, isSignature } from './structure.ts';

/** In a lie, this tag asks for a valid signature of its sender. */
const TAG_TO_SIGN = -2;

interface Sent {
  readonly message: unknown;
  readonly before: Sent | null;
}

export class OpenSignatures {
  /** By open signature: the true tag of the content that it covers, or null until that is known. */
  private contents = new Map<string, number | null>();
  /** The hashes of the true records that hold a signature of a correct node. */
  private vouched = new Set<number>();
  /** The true messages since the last lie. Most runs have few lies, so they are read only then. */
  private unread: Sent | null = null;

  /** Notes a true message. */
  saw(message: unknown): void {
    if (message !== this.unread?.message) this.unread = { message, before: this.unread };
  }

  /** Prepares the signatures that must be new. The same object if there are none. */
  signed<T>(world: World, lie: T, mayRenew: (signature: Signature) => boolean): T {
    const known = new Map<object, boolean>();
    for (; this.unread !== null; this.unread = this.unread.before) {
      this.read(world, this.unread.message, known);
    }
    return withSignatures(
      lie,
      (signature) => (mayRenew(signature) ? { ...signature, tag: TAG_TO_SIGN } : signature),
      (part) => !isPart(part) || !this.vouched.has(contentHash(part)),
    );
  }

  /** Opens them when the lie is told. `owned` are the signers whose keys its sender has. */
  opened<T>(world: World, lie: T, owned: readonly string[]): T {
    const hash = contentHash([lie]);
    let place = 0;
    return withSignatures(lie, (signature) => {
      if (signature.tag !== TAG_TO_SIGN || !owned.includes(signature.signer)) return signature;
      const fresh = signAs(world, signature.signer, ['lie', hash, place++]);
      if (!this.has(fresh)) this.contents.set(signatureKey(fresh), null);
      return { ...signature, tag: fresh.tag };
    });
  }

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

  fork(): OpenSignatures {
    const copy = new OpenSignatures();
    copy.contents = new Map(this.contents);
    copy.vouched = new Set(this.vouched);
    copy.unread = this.unread;
    return copy;
  }

  /** Returns whether the value holds a signature of a correct node or a client. */
  private read(world: World, value: unknown, known: Map<object, boolean>): boolean {
    if (typeof value !== 'object' || value === null) return false;
    if (isSignature(value)) return !world.isByzantine(world.nodeIds.indexOf(value.signer));
    let isVouched = known.get(value);
    if (isVouched !== undefined) return isVouched;
    isVouched = Object.values(value).filter((part) => this.read(world, part, known)).length > 0;
    known.set(value, isVouched);
    if (isVouched && isPart(value) && !isSeal(value)) this.vouched.add(contentHash(value));
    return isVouched;
  }
}
