/** Learns the credentials in the requests that the user hands to `try`. */
import { formsOf, isSecretName, rememberSecrets, secretsAmong } from '../../support/io/index.ts';
import type { HttpRequest } from './openapi.ts';
import { jsonIn, leavesOf } from './steps.ts';

/** These say how to send a request. Any other `--header` may say who sends it. */
const PLAIN_HEADER = /^(?:accept|content-|user-agent$|origin$|host$)/;
/** A field `key` mostly names an item, unless its value is as long as the key of an API. */
const LONG_KEY = 20;

const places = new Map<string, string>();

/** Which of the user's values this is, in any of its encodings. */
export const placeOfSecret = (text: string): string =>
  places.get(text) ?? 'a value of your requests';

function remember(name: string, value: string): void {
  const [scheme = ''] = /^(?:bearer|basic|token) +/i.exec(value) ?? [];
  const pieces = value.slice(scheme.length).split('{{key}}');
  const without = scheme && `, without "${scheme.trim()}"`;
  for (const form of pieces.flatMap((piece) => Object.values(formsOf(piece)))) {
    const isEncoded = !pieces.includes(form);
    places.set(form, `${isEncoded ? 'encoded ' : ''}value of ${name}${without}`);
  }
  // No variable can have this name, so no file refers to it.
  rememberSecrets(secretsAmong(pieces.map((piece) => ['a secret', piece])));
}

export function rememberHeaders(headers: readonly (readonly [string, string])[]): void {
  for (const [name, value] of headers) if (!PLAIN_HEADER.test(name)) remember(name, value);
}

/** Those of its query, headers and body that have a secret's name. */
export function rememberCredentials({ path, headers = {}, body = '' }: HttpRequest): void {
  const json = jsonIn(body);
  const fields = [
    ...new URLSearchParams(/\?(.*)/s.exec(path)?.[1]),
    ...Object.entries(headers),
    ...(json === undefined
      ? new URLSearchParams(body)
      : leavesOf(json).map(([keys, value]) => [keys.at(-1) ?? '', value] as const)),
  ];
  for (const [name, value] of fields) {
    if (typeof value !== 'string' || !isSecretName(name)) continue;
    if (name.toLowerCase() !== 'key' || value.length >= LONG_KEY) remember(name, value);
  }
}
