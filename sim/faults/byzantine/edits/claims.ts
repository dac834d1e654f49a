/**
 * What an attacker may claim instead of the truth. All of it follows from the shapes of messages.
 */
import { isEqual, signAs, type AnyMessage } from '../../../engine/index.ts';
import type { Forger } from '../forger.ts';
import { holdsSignature, isPart, mentions, partsIn, signatureOf, type Part } from '../parts.ts';
import { FLAWS, rewritten, signedAs, type Claim } from './rewrite.ts';
import { isPlace, isSignature, isTypeField } from '../structure.ts';
import { damaged } from './values.ts';

type Edit = Claim['edit'];
type MakeClaim = (forger: Forger, part: Part) => Omit<Claim, 'flaw'> | null;

/** The fields in which a part says something: not its type, author, signature or evidence. */
function statedIn({ world, labels }: Forger, part: Part): string[] {
  return Object.keys(part).filter((name) => {
    const value = part[name];
    const isActor = world.actorIndex.has((labels.nodeIn(name, value) ?? value) as string);
    return !isTypeField(name) && !isActor && !holdsSignature(value);
  });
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
  const names = statedIn(forger, part).filter((name) => !isPlace(name, part[name]));
  const others = forger.seen
    .having(statedIn(forger, part))
    .filter((one) => names.some((name) => !isEqual(one[name], part[name])));
  const other = forger.oneOf(others);
  if (other === undefined) {
    const word = wordOf(forger, part);
    return typeof word === 'string'
      ? { edit: replacing({ word }, { word: damaged(word) }, ['word']) }
      : null;
  }
  // One field alone sets a value against its digest.
  const chosen = forger.draw(3) === 0 ? [forger.oneOf(names) as string] : names;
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
  const name = forger.oneOf(numbers);
  if (name === undefined) return null;
  const was = part[name] as number;
  const now = forger.oneOf([was - 1, was - 1, was + 1, 2 * was]) as number;
  const isAnyName = forger.draw(3) === 0;
  if (now < 0 || now === was) return null;
  return {
    edit(value, field, around) {
      const isInScope = around.length > 1 || around[0]?.[0] === part;
      return isInScope && value === was && (isAnyName || field === name) ? now : undefined;
    },
  };
};

const CLAIMS = [denial, denial, otherContent, otherContent, otherPlace];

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
  const mayBeDefined = claims.includes(denial) && forger.draw(4) === 0;
  const defined = mayBeDefined ? definedLie(forger, message) : message;
  if (defined !== message) return defined;
  const claim = forger.oneOf(claims)?.(forger, forger.oneOf(parts) ?? message);
  if (!claim) return message;
  const word = wordOf(forger, message);
  const fields = Object.keys(message).filter(
    (name) => hasEvidence(message) && (isEvidence(message[name]) || message[name] === word),
  );
  const within = forger.draw(4) === 0 ? forger.oneOf(fields) : undefined;
  return rewritten(forger, message, { ...claim, within, flaw: flawOf(forger) });
}

/** Their author vouches for their form. */
export const definedLies = new WeakSet<Part>();

/** One of the forgeries that the protocol's entry lists. */
export function definedLie(forger: Forger, truth: Part): Part {
  const { world, adversary, node, self } = forger;
  if (adversary.config.own === null || !('type' in truth)) return truth;
  const lies = adversary.config.own(truth as unknown as AnyMessage, {
    self,
    nodes: world.nodeIds,
    sign: (signer, content) =>
      adversary.keysOf(world, node).includes(signer) ? signAs(world, signer, content) : null,
    seen: (type) => adversary.memory.ofType(type).map(({ payload }) => payload as AnyMessage),
  });
  const lie = (forger.oneOf(lies) as Part | undefined) ?? truth;
  if (lie !== truth) definedLies.add(lie);
  return lie;
}

function flawOf(forger: Forger): Claim['flaw'] {
  return forger.oneOf(FLAWS) as Claim['flaw'];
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
