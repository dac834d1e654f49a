/** A live session in an address: `#live=`, its JSON in base64url, a dot and a checksum. */
import { z } from 'zod';
import { finish, hex32, mixString } from '../../../engine/index.ts';
import type { Recording } from '../model/challenge.ts';
import type { Setup } from './request.ts';

export interface Link extends Recording {
  /** Absent in a challenge, whose setup only the lesson decides. */
  readonly setup?: Setup;
}

export const LIVE_PREFIX = '#live=';
/** In characters. It has room for about 250 actions. */
const LONGEST_LINK = 32_000;
/** Opening a link repeats its session, so this bounds the work. */
const MOST_MINUTES = 5;
const LATEST_US = MOST_MINUTES * 60_000_000;

export const LINK_LIMITS = `a link holds at most ${LONGEST_LINK} characters and ${MOST_MINUTES} simulated minutes`;
const TOO_LONG = `The link is too long: ${LINK_LIMITS}.`;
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

const checksumOf = (text: string): string => hex32(finish(mixString(0, text)));

const isTooLate = ({ past, nowUs }: Recording): boolean =>
  nowUs > LATEST_US || past.some(({ atUs }) => atUs > LATEST_US);

/** The fragment, with its `#`. Null if the session is too long for a link. */
export function formatLink(session: Link): string | null {
  const bytes = new TextEncoder().encode(JSON.stringify(session));
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  const data = base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  const fragment = `${LIVE_PREFIX}${data}.${checksumOf(data)}`;
  return fragment.length > LONGEST_LINK || isTooLate(session) ? null : fragment;
}

/** Reads an address or its fragment. Returns a message if it refuses it. */
export function parseLink(address: string): Link | string {
  const start = address.indexOf(LIVE_PREFIX);
  if (start < 0) return `This is not the link of a live session: it has no "${LIVE_PREFIX}".`;
  if (address.length - start > LONGEST_LINK) return TOO_LONG;
  const [data = '', checksum] = address.slice(start + LIVE_PREFIX.length).split('.');
  if (checksum !== checksumOf(data)) return DAMAGED;
  const session = link.safeParse(decoded(data)).data;
  if (session === undefined) return DAMAGED;
  return isTooLate(session) ? TOO_LONG : (session as Link);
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
