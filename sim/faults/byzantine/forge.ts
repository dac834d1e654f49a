/**
 * The one way from a true message to a lie. An edit changes the message, and `lieOf` checks that
 * the result is well-formed and signs what its sender can sign. Plans only choose among the edits.
 */
import { isEqual, isObject, type Plain, type WithClassDetails } from '../../engine/index.ts';
import type { Alteration } from '../fault.ts';
import { falseEvidence } from './edits/borrow.ts';
import { definedLie, definedLies, forgeryOf } from './edits/claims.ts';
import * as fields from './edits/fields.ts';
import * as messages from './edits/messages.ts';
import { falseProof } from './edits/proofs.ts';
import { splice } from './edits/splice.ts';
import { retyped, unsigned } from './edits/unsigned.ts';
import { nested } from './flat.ts';
import { formOf, type Forger } from './forger.ts';
import { Forms } from './forms.ts';
import type { Part } from './parts.ts';
import { signed, signedWithKeys, type Signer } from './signing.ts';

/** A random false version of a message for the actor `to`, or the same object if it has none. */
export type Edit = (forger: Forger, truth: Part, to: number) => Part;

export const EDITS = {
  ...fields,
  ...messages,
  claim: forgeryOf,
  definedLie,
  retyped,
  splice,
  unsigned,
} satisfies Record<string, Edit>;

/** The edits that suit any message. Every plan draws some from here, so add a new kind here. */
const GENERAL: Edit[] = [splice, splice, falseEvidence, falseEvidence, falseProof, unsigned];

export const anyEdit: Edit = (forger, truth, to) =>
  (forger.oneOf(GENERAL) as Edit)(forger, truth, to);

/**
 * The edited message as it is sent. Null if the class's parser rejects it. Without a parser, it
 * must fit a true message, of this run or of `known`. With `known: 'any'`, it is meant to be
 * malformed. `to` is an actor of the forger's world, or else it says how the lie is tried on a
 * receiver elsewhere.
 */
export function lieOf(
  forger: Forger,
  to: number | Signer,
  edited: Part,
  known?: Forms | 'any',
): Plain | null {
  const { world, node, seen } = forger;
  const isClass = world.protocol.isClass === true;
  const laidOut = (message: Part): Part => (isClass ? nested(message) : message);
  // Its author has chosen its form, and which signatures are valid.
  if (definedLies.has(edited)) return laidOut(edited) as Plain;
  const lie =
    typeof to === 'number'
      ? signedWithKeys(world, { from: node, to }, laidOut(edited))
      : signed(world, to, edited);
  if (lie === null) return null;
  const { parser } = world.protocol as WithClassDetails;
  if (parser !== undefined) return parser.accepts(lie) ? (lie as Plain) : null;
  if (known === 'any' || known?.fits(lie) === true) return lie as Plain;
  const fits = (said: typeof seen.said): boolean => {
    const truths = said.map(({ message }) => laidOut(message));
    return new Forms(truths, isClass).fits(lie);
  };
  // Most lies fit the latest message of their type, which is far cheaper to read than all.
  const isFit = fits(seen.ofType(edited).slice(-1)) || fits(seen.said);
  return isFit ? (lie as Plain) : null;
}

/** A lie about a message in flight. Null if the edit gives none. */
export function forge(forger: Forger, to: number, payload: Part, edit: Edit): Alteration | null {
  const truth = formOf(forger.world, payload);
  const edited = edit(forger, truth, to);
  const instead = isEqual(edited, truth) ? null : lieOf(forger, to, edited);
  if (instead === null) return null;
  const draft = forger.world.protocol.isClass ? nested(edited) : edited;
  return onlyChange(payload, draft) ?? { instead };
}

/** A lie in one scalar is stored as that, which is easier to read. It is signed when it is told. */
function onlyChange(was: unknown, now: unknown, path: readonly string[] = []): Alteration | null {
  if (!isObject(was) && !isObject(now)) return { field: path.join('.'), value: now as Plain };
  if (!isObject(was) || !isObject(now) || !isEqual(Object.keys(was), Object.keys(now))) return null;
  const [key = '.', ...more] = Object.keys(was).filter((one) => !isEqual(was[one], now[one]));
  if (more.length > 0 || key.includes('.')) return null;
  return onlyChange(was[key], now[key], [...path, key]);
}
