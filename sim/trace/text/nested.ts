/** Writes nested values briefly: `{view=2 signatures=[sig(n1),sig(n2)]}`. */
import { isObject, type Signature } from '../../engine/index.ts';

/** No line has room for more levels. */
const DEEPEST = 5;
/** The room for one field of a message. */
const FIELD_LENGTH = 130;

const WORD = /^[a-z_][\w./:-]*$/i;
const KEYWORD = /^(?:true|false|null|NaN|Infinity)$/;
const FIELD_NAME = /^[\w./:-]+$/;

/** A value that is too long loses its innermost levels first, and only then its end. */
export function nestedText(value: unknown, limit: number): string {
  let text = '';
  for (let levels = DEEPEST; levels > 0; levels--) {
    text = textOf(value, levels);
    if (text.length <= limit) return text;
  }
  return `${text.slice(0, limit - 1)}…`;
}

/** All fields of a message but its type, for a protocol without `describe`. */
export function messageFields(message: object): string {
  return Object.entries(message)
    .filter(([name, value]) => name !== 'type' && value !== undefined)
    .map(([name, value]) => `${name}=${isObject(value) ? nestedText(value, FIELD_LENGTH) : value}`)
    .join(' ');
}

function textOf(value: unknown, levels: number): string {
  if (typeof value === 'string') {
    return WORD.test(value) && !KEYWORD.test(value) ? value : JSON.stringify(value);
  }
  if (!isObject(value)) return String(value);
  if (isSignature(value)) return `sig(${textOf(value.signer, 0)})`;
  if (Array.isArray(value)) {
    if (levels === 0 && value.length > 0) return '[…]';
    return `[${value.map((item) => textOf(item, levels - 1)).join(',')}]`;
  }
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  if (levels === 0 && fields.length > 0) return '{…}';
  const texts = fields.map(([name, field]) => {
    return `${FIELD_NAME.test(name) ? name : JSON.stringify(name)}=${textOf(field, levels - 1)}`;
  });
  return `{${texts.join(' ')}}`;
}

/** The tag of a signature is a hash, which tells a reader nothing. */
export function isSignature(value: unknown): value is Signature {
  if (!isObject(value)) return false;
  const { signer, tag } = value as Partial<Signature>;
  return typeof signer === 'string' && typeof tag === 'number' && Object.keys(value).length === 2;
}
