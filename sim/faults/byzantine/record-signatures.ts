/**
 * Signs the lies to a class as versions 0.7.0 to 0.12.0 did, for their stored runs. A signature is
 * new only if the record around it is.
 */
import { signAs, type Plain, type Signature, type World } from '../../engine/index.ts';
import { signatureKey } from './memory.ts';
import { OpenSignatures } from './open-signatures.ts';
import { unsigned, withParts } from './signatures.ts';
import { isSeal, isSignature } from './structure.ts';

/** `statement` is the record around the signature, which it is taken to be about. */
type Renew = (signature: Signature, statement: Plain) => Signature;

export class RecordSignatures extends OpenSignatures {
  /** By signer and statement: the tags that the nodes' own code has sent. */
  private sent = new Map<string, readonly number[]>();
  private lastMessage: unknown = null;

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

  opened<T>(world: World, lie: T, owned: readonly string[]): T {
    renewed(lie, (signature, statement) => {
      const { signer, tag } = signature;
      const key = signatureKey(signature);
      const isNew = owned.includes(signer) && !this.sent.has(key) && !this.contents.has(key);
      if (isNew && tag === signAs(world, signer, statement).tag) this.contents.set(key, null);
      return signature;
    });
    return lie;
  }

  fork(): RecordSignatures {
    const copy = new RecordSignatures();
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
