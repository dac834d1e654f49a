/** Validates a link. The worker does this for the page, which would otherwise need zod too. */
import { z } from 'zod';
import { checksumOf, isTooLate, LINK_FORMAT, LINK_LIMITS, LONGEST_LINK } from './link.ts';
import type { Link } from './request.ts';

const TOO_LONG = `The link is too long: the limits are ${LINK_LIMITS}.`;
const DAMAGED = 'The link is damaged. Copy it again, with all its characters.';
const NO_LINK = 'This is not the link of a live session: it has no "#live=".';
const NEWER = 'A later release of Schism made this link. Open it with that release.';
const FRAGMENT = /#live=([\w-]+)\.([0-9a-f]{8})/g;
/** An ASCII character that a browser's address bar or a mail service's redirect has encoded. */
const PERCENT_ENCODED = /%[0-7][0-9a-f]/gi;
/** A mail program wraps a long line, and quotes each part with ">", as text or as HTML. */
const WRAPPING = /<w?br ?\/?>|&gt;|[\s>]/gi;

const name = z.string().max(200);
const time = z.int().min(0);
const sides = z.array(z.array(name));
const newer = z.object({ format: z.int().gt(LINK_FORMAT) });

const action = z.union([
  z.strictObject({
    type: z.enum(['drop', 'duplicate', 'deliver', 'hold']),
    event: name.regex(/^[\w-]+<-[\w-]+ \S+$/),
  }),
  z.strictObject({
    type: z.enum(['crash', 'restart', 'pause', 'resume', 'byzantine']),
    node: name,
  }),
  z.strictObject({ type: z.literal('expire'), node: name, timer: name }),
  z.strictObject({ type: z.literal('cut'), sides, drops: z.literal(true).exactOptional() }),
  z.strictObject({ type: z.literal('heal'), what: z.literal('partitions') }),
  z.strictObject({ type: z.literal('request'), node: name, command: z.string() }),
]);

const link = z.object({
  setup: z
    .object({
      protocol: name,
      nodes: z.int().min(1).max(9),
      mutant: name.nullable(),
      hasClient: z.boolean(),
      seed: name,
    })
    .exactOptional(),
  past: z.array(z.object({ atUs: time, action })),
  nowUs: time,
  release: z
    .string()
    .regex(/^[\w.+-]{1,40}$/)
    .exactOptional(),
});

/** Reads the link in a text. Returns a message if it refuses it. */
export function parseLink(text: string): Link | string {
  const joined = text.replaceAll(PERCENT_ENCODED, decodeURIComponent).replaceAll(WRAPPING, '');
  if (!joined.includes('#live=')) return NO_LINK;
  const found = [...joined.matchAll(FRAGMENT)];
  const whole = found.filter(([, data = '', checksum]) => checksum === checksumOf(data));
  const [fragment = '', data = ''] = whole[0] ?? [];
  if (whole.some(([other]) => other !== fragment)) return 'There are several links. Keep only one.';
  const content = decoded(data);
  if (newer.safeParse(content).success) return NEWER;
  if (fragment.length > LONGEST_LINK) return TOO_LONG;
  const session = link.safeParse(content).data;
  if (session === undefined) return DAMAGED;
  return isTooLate(session) ? TOO_LONG : session;
}

function decoded(data: string): unknown {
  try {
    const binary = atob(data.replaceAll('-', '+').replaceAll('_', '/'));
    const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
    return JSON.parse(new TextDecoder().decode(bytes));
  } catch {
    return null;
  }
}
