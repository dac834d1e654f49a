/** Generic lies, derived from the structure of a message. */
import type { Plain } from '../../engine/index.ts';
import type { BehaviourName, Alteration } from '../fault.ts';
import type { LieContext } from './context.ts';
import { inWrongRole } from './wrong-role.ts';
import { isPosition, isSignature, listsOf, typeOf } from './structure.ts';
import type { Field, Scalar } from './structure.ts';

type Invention = (context: LieContext) => Alteration | null;

const VIEW_CHANGE = /view|vote|elect|promise|ballot|epoch|leader|round/i;
const STATE_TRANSFER = /snapshot|state|checkpoint|transfer|install|fetch/i;
const STATE = /data|state|snapshot|checkpoint|digest|value/i;

/** The minimum amount by which `flood` raises a number. */
const FAR = 1000;

/** Null if the behaviour does not apply to this message. */
export function invented(name: BehaviourName, context: LieContext): Alteration | null {
  return (inventions as Partial<Record<BehaviourName, Invention>>)[name]?.(context) ?? null;
}

export const inventions = {
  equivocate: (context) => otherContent(context),

  /** Turns a refusal into a grant. Without a refusal, also sends a conflicting message. */
  'double-vote'(context) {
    const refusals = context.leaves.filter(({ value }) => value === false);
    const refusal = context.pick(refusals);
    if (refusal !== null) return { field: refusal.path, value: true };
    const other = otherContent(context);
    return other === null ? null : { ...other, also: true };
  },

  corrupt(context) {
    const leaf = context.pick(context.leaves);
    return leaf === null ? null : otherValue(context, leaf);
  },

  replay(context) {
    const old = context.pick(context.earlier);
    if (old === null) return null;
    const alteration = { instead: old.payload as Plain };
    return context.draw(2) === 0 ? alteration : { ...alteration, also: true };
  },

  'old-value'(context) {
    const changed = context.leaves.flatMap((leaf) => {
      const values = context.valuesOf(leaf);
      return values.length === 0 ? [] : [{ field: leaf.path, value: values[0] as Plain }];
    });
    return context.pick(changed);
  },

  'stale-certificate'(context) {
    const stale = listsOf(context.payload).flatMap((list) => {
      const older = context.valuesOf(list).filter((value) => Array.isArray(value));
      return older.length === 0 ? [] : [{ field: list.path, value: older[0] as Plain }];
    });
    return context.pick(stale);
  },

  forge(context) {
    const other = context.pick(context.others);
    const own = context.pick(
      context.leaves.filter(({ name, value }) => context.isSelf(name, value)),
    );
    if (other === null) return null;
    const signer = signaturesOf(context.payload)[0];
    if (signer !== undefined) return { field: joined(signer, 'signer'), value: other };
    return own === null ? null : context.naming(own, other);
  },

  'partial-mac'(context) {
    const signature = context.pick(signaturesOf(context.payload));
    return signature === null ? null : { field: joined(signature, 'tag'), add: 1 };
  },

  'lying-view-change'(context) {
    if (!VIEW_CHANGE.test(typeOf(context.payload))) return null;
    const list = context.pick(listsOf(context.payload));
    if (list !== null && context.draw(2) === 0) {
      const kept = context.draw(2) === 0 ? [] : list.value.slice(0, -1);
      return { field: list.path, value: kept as Plain };
    }
    const leaf = context.pick(context.leaves);
    return leaf === null ? null : otherValue(context, leaf);
  },

  'bad-state-transfer'(context) {
    const isTransfer = STATE_TRANSFER.test(typeOf(context.payload));
    const leaves = context.leaves.filter(({ name }) => isTransfer || STATE.test(name));
    const leaf = context.pick(leaves.filter(({ name }) => !isPosition(name)));
    return leaf === null ? null : otherValue(context, leaf);
  },

  flood(context) {
    const ahead = context.leaves.filter(
      ({ name, value }) => typeof value === 'number' && isPosition(name),
    );
    const leaf = context.pick(ahead);
    if (leaf === null) return null;
    return { field: leaf.path, add: FAR * (1 + context.draw(9)), also: true };
  },

  /** Sent in addition to the original, because it replaces none of the node's messages. */
  invent(context) {
    const message = inWrongRole(context);
    return message === null ? null : { instead: message, also: true };
  },

  own(context) {
    const message = context.pick(context.own());
    return message === null ? null : { instead: message as unknown as Plain };
  },
} satisfies Partial<Record<BehaviourName, Invention>>;

/** Takes another message's content for this position, or changes a field other than a position. */
function otherContent(context: LieContext): Alteration | null {
  const { payload, isSelf } = context;
  const mixed = context.earlier
    .map((seen) => context.withContentOf(payload as object, seen.payload as object))
    .filter((candidate) => JSON.stringify(candidate) !== JSON.stringify(payload));
  const other = context.pick(mixed);
  if (other !== null) return { instead: other };
  const contents = context.leaves.filter(({ name, value }) => {
    return !(typeof value === 'number' && isPosition(name)) && !isSelf(name, value);
  });
  const leaf = context.pick(contents) ?? context.pick(context.leaves);
  return leaf === null ? null : otherValue(context, leaf);
}

/** Changes a value slightly, or takes it from another message. */
function otherValue(context: LieContext, leaf: Field<Scalar>): Alteration | null {
  const { path, name, value } = leaf;
  const known = context.pick(context.valuesOf(leaf));
  if (known !== null && context.draw(2) === 0) return { field: path, value: known as Plain };
  const node = context.labels.nodeIn(name, value);
  if (node !== undefined) {
    const other = context.pick(context.world.nodeIds.filter((id) => id !== node));
    return other === null ? null : context.naming(leaf, other);
  }
  switch (typeof value) {
    case 'number':
      return { field: path, add: context.draw(2) === 0 ? 1 : -1 };
    case 'boolean':
      return { field: path, value: !value };
    case 'string':
      return { field: path, value: damaged(value) };
    default:
      return known === null ? null : { field: path, value: known as Plain };
  }
}

/** Changes the last character of a string, such as a digest. */
export function damaged(text: string): string {
  const last = text.at(-1) ?? '';
  const code = last.charCodeAt(0);
  const next = /[0-8a-eA-Y]/.test(last) ? String.fromCharCode(code + 1) : last === 'f' ? '0' : '1';
  return `${text.slice(0, -1)}${next}`;
}

/** The paths of the signatures in a payload. */
function signaturesOf(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return [];
  if (isSignature(value)) return [path];
  return Object.entries(value).flatMap(([key, item]) => signaturesOf(item, joined(path, key)));
}

function joined(path: string, key: string): string {
  return path === '' ? key : `${path}.${key}`;
}
