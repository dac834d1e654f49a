/** The choice of a cipher. It is only reported, because nothing is encrypted. */
import { getCiphers } from 'node:tls';

const MODERN = ['TLS_AES_256_GCM_SHA384', 'TLS_CHACHA20_POLY1305_SHA256', 'TLS_AES_128_GCM_SHA256'];
const OLDER = 'ECDHE-RSA-AES128-GCM-SHA256';

const known = getCiphers().map((name) => name.toUpperCase());
const isModern = (name: string) => name.startsWith('TLS_');

/** The names in a cipher list. Undefined if it has a keyword such as HIGH, which allows any. */
export function cipherNames(list: string | undefined): string[] | undefined {
  const names = (list ?? '').split(':').filter((name) => !name.startsWith('!'));
  return names.every((name) => known.includes(name)) ? names : undefined;
}

export const defaultCipher = (version: string): string =>
  version === 'TLSv1.3' ? (MODERN[0] as string) : OLDER;

/** The first cipher of the server that the client also has. */
export function chooseCipher(
  version: string,
  ...lists: (readonly string[] | undefined)[]
): string | undefined {
  const [own, offered] = lists.map((names) => {
    const fitting = names?.filter((name) => isModern(name) === (version === 'TLSv1.3'));
    // A list without ciphers of TLS 1.3 leaves that version's defaults in place.
    return fitting?.length === 0 && version === 'TLSv1.3' ? MODERN : fitting;
  });
  return (own ?? offered ?? [defaultCipher(version)]).find(
    (name) => offered?.includes(name) ?? true,
  );
}

/** Converts OpenSSL's name of a cipher to IANA's. */
export function standardName(name: string): string {
  if (isModern(name)) return name;
  const [, exchange = 'RSA-', rest = ''] = /^((?:EC)?DHE-\w+-)?(.*)$/.exec(name) ?? [];
  const cipher = rest.replace(/^AES(\d+)-(?=SHA)/, 'AES$1-CBC-').replace(/^AES/, 'AES-');
  return `TLS-${exchange}WITH-${cipher}`.replaceAll('-', '_').replace(/1305$/, '$&_SHA256');
}
