/** Validates a link. The worker does this for the page, which would otherwise need zod too. */
import { z } from 'zod';
import { checksumOf, isTooLate, LINK_LIMITS, LIVE_PREFIX, LONGEST_LINK } from './link.ts';
import type { Link } from './request.ts';

const TOO_LONG = `The link is too long: the limits are ${LINK_LIMITS}.`;
const DAMAGED = 'The link is damaged. Copy it again, with all its characters.';

const name = z.string().max(200);
const time = z.int().min(0);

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
  z.strictObject({ type: z.literal('cut'), sides: z.array(z.array(name)) }),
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
});

/** Reads an address or its fragment. Returns a message if it refuses it. */
export function parseLink(address: string): Link | string {
  const start = address.indexOf(LIVE_PREFIX);
  if (start < 0) return `This is not the link of a live session: it has no "${LIVE_PREFIX}".`;
  if (address.length - start > LONGEST_LINK) return TOO_LONG;
  const [data = '', checksum] = address.slice(start + LIVE_PREFIX.length).split('.');
  if (checksum !== checksumOf(data)) return DAMAGED;
  const session = link.safeParse(decoded(data)).data;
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
