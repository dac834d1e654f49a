/**
 * What an attacker may claim instead of the truth. All of it follows from the shapes of messages.
 */
import { isEqual, signAs, type AnyMessage } from '../../engine/index.ts';
import { adversaryOf } from './adversary.ts';
import { damaged } from './invent.ts';
import { holdsSignature, isPart, mentions, partsIn, signatureOf, type Part } from './parts.ts';
import { FLAWS, rewritten, signedAs, type Claim, type Forger } from './rewrite.ts';
import { isPosition, isSignature, isTypeField } from './structure.ts';

type Edit = Claim['edit'];
type MakeClaim = (forger: Forger, part: Part) => Omit<Claim, 'flaw'> | null;

function oneOf<T>({ draw }: Forger, items: readonly T[]): T | undefined {
  return items.length === 0 ? undefined : items[draw(items.length)];
}

/** The fields in which a part says something: not its type, author, signature or evidence. */
function statedIn({ seen, labels }: Forger, part: Part): string[] {
  return Object.keys(part).filter((name) => {
    const value = part[name];
    const isActor = seen.world.actorIndex.has((labels.nodeIn(name, value) ?? value) as string);
    return !isTypeField(name) && !isActor && !holdsSignature(value);
  });
}

function isPlace(part: Part, name: string): boolean {
  return typeof part[name] === 'number' && isPosition(name);
}

/** A digest or a request means the same under any name. A number or a list does not. */
function replacing(from: Part, to: Part, names: readonly string[]): Edit {
  const differing = names.filter(
    (name) => from[name] !== null && to[name] !== null && !isEqual(from[name], to[name]),
  );
  return (value, field) => {
    const isWord = !isTypeField(field) && (typeof value === 'string' || isPart(value));
    const name = differing.find((one) => (isWord || one === field) && isEqual(from[one], value));
    return name === undefined ? undefined : to[name];
  };
}

/** The content of another part in the same place, or else a value that no node has proposed. */
const otherContent: MakeClaim = (forger, part) => {
  const names = statedIn(forger, part).filter((name) => !isPlace(part, name));
  const others = forger.seen
    .having(statedIn(forger, part))
    .filter((one) => names.some((name) => !isEqual(one[name], part[name])));
  const other = oneOf(forger, others);
  if (other === undefined) {
    const word = wordOf(forger, part);
    return typeof word === 'string'
      ? { edit: replacing({ word }, { word: damaged(word) }, ['word']) }
      : null;
  }
  // One field alone sets a value against its digest.
  const chosen = forger.draw(3) === 0 ? [oneOf(forger, names) as string] : names;
  return { edit: replacing(part, other, chosen) };
};

/** The message as if a value had never been seen. */
const denial: MakeClaim = (forger, part) => {
  const claim = otherContent(forger, part);
  return claim && { ...claim, hides: true };
};

/** The same content in a neighbouring place: everywhere, or only inside the evidence. */
const otherPlace: MakeClaim = (forger, part) => {
  const numbers = statedIn(forger, part).filter((name) => typeof part[name] === 'number');
  const name = oneOf(forger, numbers);
  if (name === undefined) return null;
  const was = part[name] as number;
  const now = oneOf(forger, [was - 1, was - 1, was + 1, 2 * was]) as number;
  const isAnyName = forger.draw(3) === 0;
  if (now < 0 || now === was) return null;
  return {
    edit(value, field, around) {
      const isInScope = around.length > 1 || around[0]?.[0] === part;
      return isInScope && value === was && (isAnyName || field === name) ? now : undefined;
    },
  };
};

function setting(part: Part, fields: Part): Pick<Claim, 'edit'> {
  return { edit: (_value, name, around) => (around[0]?.[0] === part ? fields[name] : undefined) };
}

/** Some fields from another part of the same shape, such as an older certificate. */
const graft: MakeClaim = (forger, part) => {
  const other = oneOf(forger, forger.seen.like(part)) ?? part;
  const stated = statedIn(forger, part);
  const fields = Object.entries(other).filter(([name, value]) => {
    return (isEvidence(part[name]) || stated.includes(name)) && !isEqual(value, part[name]);
  });
  return setting(part, Object.fromEntries(fields.filter(() => forger.draw(3) > 0)));
};

/** A list without one member or without any, or in the opposite order. */
const otherList: MakeClaim = (forger, part) => {
  const lists = Object.entries(part).filter(([, one]) => Array.isArray(one) && one.length > 0);
  const [name, items] = (oneOf(forger, lists) ?? []) as [string?, unknown[]?];
  if (name === undefined || items === undefined) return null;
  const fewer = items.toSpliced(forger.draw(items.length), 1);
  return setting(part, { [name]: oneOf(forger, [fewer, fewer, [], items.toReversed()]) });
};

const CLAIMS = [denial, denial, otherContent, otherContent, otherPlace, graft, otherList];

/** A random false version of a message, or the message itself if the draw does not apply to it. */
export function forgeryOf(forger: Forger, message: Part): Part {
  const once = (said: Part): Part =>
    claimed(forger, said, forger.draw(3) === 0 ? [said] : partsIn(said), CLAIMS);
  return forger.draw(4) === 0 ? once(once(message)) : once(message);
}

/** Like `forgeryOf`, but aimed at a value: the forgery hides it, or names another in its place. */
export function forgeryAgainst(forger: Forger, message: Part, word: unknown, hides: boolean): Part {
  const parts = partsIn(message).filter((part) =>
    Object.values(part).some((value) => isEqual(value, word)),
  );
  return claimed(forger, message, parts, hides ? [denial] : [otherContent]);
}

function claimed(
  forger: Forger,
  message: Part,
  parts: readonly Part[],
  claims: readonly MakeClaim[],
): Part {
  const defined =
    claims.includes(denial) && forger.draw(4) === 0
      ? oneOf(forger, definedLies(forger, message))
      : undefined;
  if (defined !== undefined) return { ...defined };
  const claim = oneOf(forger, claims)?.(forger, oneOf(forger, parts) ?? message);
  if (!claim) return message;
  const word = wordOf(forger, message);
  const fields = Object.keys(message).filter(
    (name) => hasEvidence(message) && (isEvidence(message[name]) || message[name] === word),
  );
  const within = forger.draw(4) === 0 ? oneOf(forger, fields) : undefined;
  return rewritten(forger, message, { ...claim, within, flaw: flawOf(forger) });
}

/** The forgeries that the protocol's entry lists, if any. */
function definedLies({ seen, self }: Forger, message: Part): readonly AnyMessage[] {
  const { config, memory } = adversaryOf(seen.world);
  const lies = config.own?.(message as unknown as AnyMessage, {
    self,
    nodes: seen.world.nodeIds,
    sign: (signer, content) => (signer === self ? signAs(seen.world, self, content) : null),
    seen: (type) => memory.ofType(type).map(({ payload }) => payload as AnyMessage),
  });
  return lies ?? [];
}

function flawOf(forger: Forger): Claim['flaw'] {
  return oneOf(forger, FLAWS) as Claim['flaw'];
}

/** The versions of a message in which one number, such as its slot, is that of `part`. */
export function movedTo(forger: Forger, message: Part, part: Part): Part[] {
  return Object.keys(part)
    .filter((name) => typeof part[name] === 'number' && typeof message[name] === 'number')
    .map((name) => ({ edit: replacing(message, part, [name]), flaw: flawOf(forger) }))
    .map((claim) => rewritten(forger, message, claim));
}

/** The value that a part is about, if any. A digest or a request is longer than a phase's name. */
export function wordOf(forger: Forger, part: Part): unknown {
  const values = statedIn(forger, part).map((name) => part[name]);
  const words = values.filter((value) => typeof value === 'string' || isPart(value));
  return words.toSorted((a, b) => JSON.stringify(b).length - JSON.stringify(a).length)[0];
}

function isEvidence(value: unknown): boolean {
  return !isSignature(value) && holdsSignature(value);
}

export function hasEvidence(message: Part): boolean {
  return Object.values(message).some(isEvidence);
}

/** Whether a message states all that a vote does. */
export function agrees(forger: Forger, message: Part, vote: Part): boolean {
  return statedIn(forger, vote).every((name) => isEqual(message[name], vote[name]));
}

/**
 * A message like `model` that agrees with a vote. Null if none has ever agreed with such a vote.
 */
export function agreeing(forger: Forger, model: Part, vote: Part): Part | null {
  const { seen } = forger;
  const [names, word] = [statedIn(forger, vote), wordOf(forger, vote)];
  const aboutIn = (message: Part): Part | undefined =>
    [message, ...Object.values(message).filter(isPart)].find((part) =>
      names.every((name) => name in part),
    );
  if (aboutIn(model) === undefined) return null;
  const words = seen.like(vote).map((one) => wordOf(forger, one));
  // A proposal of the same value has the request that the vote names only by its digest.
  const best =
    seen.like(model).findLast((one) => mentions(one, word) > 0) ??
    seen.like(model).findLast((one) => words.some((other) => mentions(one, other) > 0));
  const about = best && aboutIn(best);
  if (best === undefined || about === undefined) return null;
  const claim = { edit: replacing(about, vote, names), flaw: flawOf(forger) };
  return rewritten(forger, asOwn(forger, best), claim);
}

/**
 * A message of any node as the attacker's own. Without a signature, its author is the node it
 * names.
 */
export function asOwn(forger: Forger, message: Part): Part {
  const { labels, self } = forger;
  const records = [message, ...partsIn(message).filter((part) => labels.isLearnedIn(part))];
  const authors = records.map((part) => signatureOf(part)?.signer ?? labels.namedIn(part));
  return signedAs(forger, message, authors.find((author) => author !== undefined) ?? self);
}
