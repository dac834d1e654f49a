/** The edits of one field. Each export is an entry of `EDITS`. */
import type { Forger } from '../forger.ts';
import type { Part } from '../parts.ts';
import { isPlace, isPosition, leavesOf, listsOf, signaturesOf } from '../structure.ts';
import { typeOf, withValue, type Field } from '../structure.ts';
import { signedAs } from './rewrite.ts';
import { valuesOf, withOtherValue } from './values.ts';

const VIEW_CHANGE = /view|vote|elect|promise|ballot|epoch|leader|round/i;
const STATE_TRANSFER = /snapshot|state|checkpoint|transfer|install|fetch/i;
const STATE = /data|state|snapshot|checkpoint|digest|value/i;

/** A far position is a multiple of this. So all kinds of votes name the same one. */
const FAR = 1000;

export function corrupt(forger: Forger, truth: Part): Part {
  return withOtherValue(forger, truth, leavesOf(truth));
}

/** Turns a refusal into a grant. */
export function grant(forger: Forger, truth: Part): Part {
  const refusal = forger.oneOf(leavesOf(truth).filter(({ value }) => value === false));
  return refusal === undefined ? truth : withValue(truth, refusal.path, true);
}

export function oldValue(forger: Forger, truth: Part): Part {
  return withOldest(forger, truth, leavesOf(truth), () => true);
}

export function oldList(forger: Forger, truth: Part): Part {
  return withOldest(forger, truth, listsOf(truth), Array.isArray);
}

/** Names another node as the signer, or else as the author. */
export function otherSigner(forger: Forger, truth: Part): Part {
  const other = forger.oneOf(forger.world.nodeIds.filter((id) => id !== forger.self));
  const [signature] = signaturesOf(truth);
  if (signature === undefined || other === undefined) return otherAuthor(forger, truth, -1);
  return withValue(truth, `${signature.path}.signer`, other);
}

/** Names a third node as the author, and keeps the sender's key. */
export function otherAuthor(forger: Forger, truth: Part, to: number): Part {
  const { world, self } = forger;
  const other = forger.oneOf(world.nodeIds.filter((id, node) => id !== self && node !== to));
  return signedAs(forger, truth, self, other);
}

export function badSignature(forger: Forger, truth: Part): Part {
  const signature = forger.oneOf(signaturesOf(truth));
  return signature ? withValue(truth, `${signature.path}.tag`, signature.value.tag + 1) : truth;
}

export function falseViewChange(forger: Forger, truth: Part): Part {
  if (!VIEW_CHANGE.test(typeOf(truth))) return truth;
  const list = forger.oneOf(listsOf(truth));
  if (list === undefined || forger.draw(2) > 0) return corrupt(forger, truth);
  return withValue(truth, list.path, forger.draw(2) === 0 ? [] : list.value.slice(0, -1));
}

export function falseState(forger: Forger, truth: Part): Part {
  const isTransfer = STATE_TRANSFER.test(typeOf(truth));
  const isState = ({ name }: Field<unknown>): boolean =>
    (isTransfer || STATE.test(name)) && !isPosition(name);
  return withOtherValue(forger, truth, leavesOf(truth).filter(isState));
}

export function farAhead(forger: Forger, truth: Part): Part {
  const place = forger.oneOf(leavesOf(truth).filter(({ name, value }) => isPlace(name, value)));
  if (place === undefined) return truth;
  return withValue(truth, place.path, FAR * (Math.floor(Number(place.value) / FAR) + 2));
}

function withOldest(
  forger: Forger,
  truth: Part,
  fields: readonly Field<unknown>[],
  fits: (value: unknown) => boolean,
): Part {
  const olds = fields.map(
    (field) => [field.path, valuesOf(forger, truth, field).find(fits)] as const,
  );
  const old = forger.oneOf(olds.filter(([, value]) => value !== undefined));
  return old === undefined ? truth : withValue(truth, ...old);
}
