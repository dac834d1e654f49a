/**
 * Signs the lies to a class, which cannot be asked what it will verify unless it is rebuilt. The
 * sender leaves the content of its signature open, and the first `verify` settles it for good. The
 * sender has the key, so it could have signed that content beforehand.
 */
import { signAs, type Plain, type Signature, type World } from '../../engine/index.ts';
import { signatureKey } from './memory.ts';
import { unsigned, withParts } from './signatures.ts';
import { isSeal, isSignature } from './structure.ts';

/** `statement` is the record around the signature, which it is taken to be about. */
type Renew = (signature: Signature, statement: Plain) => Signature;

export class OpenSignatures {
  /** By signer and statement: the tags that the nodes' own code has sent. */
  private sent = new Map<string, readonly number[]>();
  /** By open signature: the true tag of the content that it covers, or null until that is known. */
  private contents = new Map<string, number | null>();
  private lastMessage: unknown = null;

  /** Notes the signatures in a true message. */
  saw(world: World, message: unknown): void {
    if (message === this.lastMessage) return;
    this.lastMessage = message;
    renewed(message, (signature, statement) => {
      const key = signatureKey(signAs(world, signature.signer, statement));
      const tags = this.sent.get(key) ?? [];
      if (!tags.includes(signature.tag)) this.sent.set(key, [...tags, signature.tag]);
      return signature;
    });
  }

  /** Gives each new statement a new tag. Others keep theirs, which outer signatures may cover. */
  signed<T>(world: World, lie: T, mayRenew: (signature: Signature) => boolean): T {
    return renewed(lie, (signature, statement) => {
      if (!mayRenew(signature)) return signature;
      const fresh = signAs(world, signature.signer, statement);
      const tags = this.sent.get(signatureKey(fresh)) ?? [fresh.tag];
      return tags.includes(signature.tag) ? signature : { ...signature, tag: tags[0] as number };
    }) as T;
  }

  /** Opens the new tags of a lie that is being told. `owned` are the signers whose keys it has. */
  open(world: World, lie: unknown, owned: readonly string[]): void {
    renewed(lie, (signature, statement) => {
      const { signer, tag } = signature;
      const key = signatureKey(signature);
      const isNew = owned.includes(signer) && !this.sent.has(key) && !this.contents.has(key);
      if (isNew && tag === signAs(world, signer, statement).tag) this.contents.set(key, null);
      return signature;
    });
  }

  has(signature: Signature): boolean {
    return this.contents.has(signatureKey(signature));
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
    copy.sent = new Map(this.sent);
    copy.contents = new Map(this.contents);
    return copy;
  }
}

/** Renews the signatures from the inside out, because a statement may hold other signatures. */
function renewed(value: unknown, renew: Renew): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const record = withParts(value, (_, part) => renewed(part, renew), isContent);
  if (isSignature(record)) return renew(record, { ...record, tag: 0 });
  const seals = Object.values(record).filter(isSeal);
  if (seals.length === 0) return record;
  const isUsual = seals.length === 1 && isSignature(seals[0]) && !Array.isArray(record);
  // Most classes sign just this, and then the new tag is the true one.
  if (isUsual) return sealed(record, (seal) => renew(seal as Signature, unsigned(record) as Plain));
  const inPlace = (seal: object, place: readonly Plain[]): unknown =>
    isSignature(seal)
      ? renew(seal, [...place, { ...seal, tag: 0 }])
      : sealed(seal, (inner, key) => inPlace(inner, Array.isArray(seal) ? place : [...place, key]));
  const content = Object.values(record).filter(isContent) as Plain;
  return sealed(record, (seal, key) => inPlace(seal, [content, key]));
}

function sealed(whole: object, renew: (seal: object, key: string) => unknown): object {
  return withParts(whole, (key, seal) => renew(seal as object, key), isSeal);
}

function isContent(part: unknown): boolean {
  return !isSeal(part);
}
