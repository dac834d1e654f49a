/** The client shows each breach under the name of its rule, so that each can be skipped alone. */
import type { Reply } from './api.ts';
import { LIVENESS, SAFETY } from './checks/names.ts';
import { decode, text } from './codec.ts';

type Rule = (
  programs: { client: readonly Record<string, unknown>[] },
  time?: { readonly sinceFaultMs: number },
) => unknown;

/** Until then, what the client shows may date from before a member got stuck. */
const NOTICE_MS = 3000;

const rulesOf = (names: readonly string[], field: string, afterMs = 0): Record<string, Rule> =>
  Object.fromEntries(
    names.map((name): [string, Rule] => [
      name,
      ({ client }, time) =>
        (client[0]?.[field] as Record<string, unknown> | undefined)?.[name] ??
        (afterMs === 0 || (time?.sinceFaultMs ?? 0) >= afterMs),
    ]),
  );

export const always = rulesOf(SAFETY, 'breaches');
export const eventually = rulesOf(LIVENESS, 'pending', NOTICE_MS);
export const sometimes: Record<string, Rule> = {
  'a watch delivers a write'({ client: [{ mistake, hasEvents } = {}] }) {
    if (typeof mistake === 'string') throw new Error(mistake);
    return hasEvents === true;
  },
};

/** Gives the fields in a story their names. */
export function describe(bytes: Buffer, { to, path = '' }: { to: string; path?: string }): string {
  const type = path.replace(/.*\//, '') + (to.startsWith('client') ? 'Reply' : '');
  const { header, blob, ...fields }: Reply = decode(type, bytes.toString('latin1'));
  return blob || !path ? `${bytes.length} bytes` : text({ revision: header?.revision, ...fields });
}
