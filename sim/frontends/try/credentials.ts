/** Finds tokens and keys, and lists the ways in which a service may expect them. */
import type { Answer } from './probe.ts';
import { leavesOf, reference } from './steps.ts';
import type { Headers } from './visitor.ts';

type Variables = Readonly<Record<string, string>>;

const USUAL_HEADERS = ['x-access-token', 'x-auth-token', 'auth-token', 'token', 'x-api-key'];

/** The account that a service creates at its start from its variables. */
export function adminOf(variables: Variables): Record<string, string> {
  const entries = Object.entries(variables).flatMap(([name, value]) => {
    const [, field] =
      /(?:ADMIN|ROOT_USER|DEFAULT_USER)_(EMAIL|USER|PASS)(?:NAME|WORD)?$/.exec(name) ?? [];
    const key = { EMAIL: 'email', USER: 'username', PASS: 'password' }[field ?? ''];
    return key === undefined || value === '' ? [] : [[key, value] as const];
  });
  return Object.fromEntries(entries);
}

/** The variables that hold a key for the service's own callers. */
export const keysOf = (variables: Variables): string[] =>
  Object.entries(variables)
    .filter(([name]) => /^(?:APP_|ADMIN_|MASTER_)?(?:API|AUTH|ADMIN)_?(?:KEY|TOKEN)$/.test(name))
    .map(([, value]) => value)
    .filter((value) => /^[!-~]+$/.test(value));

export function waysFor(token: string, keyHeaders: readonly string[]): Headers[] {
  const own = keyHeaders.filter((name) => name !== 'authorization');
  return [
    ...own.map((name) => ({ [name]: token })),
    ...['Bearer ', 'Token ', '', 'JWT '].map((scheme) => ({ authorization: scheme + token })),
    ...USUAL_HEADERS.filter((name) => !own.includes(name)).map((name) => ({ [name]: token })),
  ];
}

/** A reference to the token in the answer of a login. */
export function tokenIn({ body, headers }: Answer): string | null {
  const rank = (keys: readonly string[], value: unknown) => {
    const path = keys.join('.');
    if (typeof value !== 'string' || !/^(?:\w+ )?[!-;=?-~]{3,}$/.test(value)) return 0;
    if (/refresh|[cx]srf|type$|expir|verif|confirm|reset/i.test(path)) return 0;
    const isJwt = /^(?:\w+ )?eyJ[\w-]+\.[\w-]+\.[\w-]*$/.test(value);
    const isBare = keys.length === 1 && /^[\w.-]{16,}$/.test(value);
    const isNamed = /token|jwt|authorization|api-?_?key|session_?(?:id)?$|\.key$/i.test(path);
    return 2 * Number(isJwt) + Number(isNamed || isBare) * (1 + Number(/access/i.test(path)));
  };
  const { 'set-cookie': _, ...own } = headers;
  const exposed = Object.entries(own).filter(([name]) => !name.startsWith('access-control'));
  const [best] = leavesOf({ body, headers: Object.fromEntries(exposed) })
    .map(([keys, value]) => ({ keys, rank: rank(keys, value) }))
    .filter((one) => one.rank > 0)
    .toSorted((a, b) => b.rank - a.rank);
  return best === undefined ? null : reference('login', ...best.keys);
}
