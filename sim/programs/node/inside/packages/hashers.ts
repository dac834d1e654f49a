/** bcrypt and argon2. The project's real package computes the hashes, outside the simulation. */
import { createHash } from 'node:crypto';
import { deserialize, serialize } from 'node:v8';
import { running } from '../../runtime.ts';
import { ownMap } from '../fs/tree.ts';
import { afterWork, cost } from '../modules/thread-pool.ts';
import { refusal } from '../refusal.ts';
import type { Source } from '../running.ts';
import { setTimeout } from '../timers.ts';

interface Result {
  readonly isAsync: boolean;
  readonly value?: unknown;
  readonly error?: { readonly name: string; readonly message: string; readonly code?: string };
}

const withUndefined = (_key: string, value: unknown) =>
  value === undefined ? { undefined: true } : value;

/**
 * A salt depends on the process and on how often it has made this call, but not on the seed. So no
 * two salts of a run are equal, and later runs find their hashes already computed.
 */
function nextSalt(key: string): string {
  const { id, startOptions } = running();
  const counts = ownMap<string, number>('salts');
  counts.set(key, (counts.get(key) ?? 0) + 1);
  return `${id} ${startOptions.incarnation ?? 0} ${counts.get(key)} ${key}`;
}

function compute(source: Source, name: string | null, given: readonly unknown[]): Result {
  const key = JSON.stringify([name, given], withUndefined);
  const salt = /^(?:hash|genSalt)/.test(name ?? '') ? nextSalt(key) : '';
  const args = [...given];
  // This package generates its salt in native code, so pass one in.
  if (source.package === '@node-rs/argon2' && salt !== '') {
    const options = (args[1] ?? {}) as { readonly salt?: unknown };
    args[1] = { ...options, salt: options.salt ?? digest(salt) };
  }
  const bytes = source.callHasher({ name, args: serialize(args), key, salt });
  return deserialize(Buffer.from(bytes)) as Result;
}

const digest = (text: string) => createHash('sha256').update(text).digest().subarray(0, 16);

/**
 * Typical times on a server: 61 ms for bcrypt's cost 10, and 49 ms for 3 argon2 passes over 64 MB.
 */
function durationMs(values: readonly unknown[]): number {
  const hash = values.map(String).findLast((text) => /^\$(?:2\w?|argon2\w+)\$/.test(text)) ?? '';
  const number = (pattern: RegExp) => Number(pattern.exec(hash)?.[1] ?? 0);
  return hash.startsWith('$2')
    ? 0.06 * 2 ** number(/\$(\d\d)\$.{53}$/)
    : (number(/\bm=(\d+)/) * number(/\bt=(\d+)/)) / 4000;
}

function unwrap({ value, error }: Result): unknown {
  if (error === undefined) return value;
  const Kind = [TypeError, RangeError].find(({ name }) => name === error.name) ?? Error;
  throw Object.assign(new Kind(error.message), error.code !== undefined && { code: error.code });
}

function call(source: Source, name: string, given: readonly unknown[]): unknown {
  const callback = given.find((one) => typeof one === 'function');
  const args = given.filter((one) => typeof one !== 'function' && !(one instanceof AbortSignal));
  const result = compute(source, name, args);
  if (!result.isAsync) return unwrap(result);
  const ms = 'error' in result ? 0 : durationMs([...args, result.value]);
  const later = (done: () => void) =>
    afterWork(`${source.package}.${name}`, () => setTimeout(done, ms), cost.keyDerivation);
  if (callback === undefined) return new Promise<void>(later).then(() => unwrap(result));
  return later(() => {
    let outcome: unknown[];
    try {
      outcome = [source.package === 'bcrypt' ? undefined : null, unwrap(result)];
    } catch (error) {
      outcome = [error];
    }
    callback(...outcome);
  });
}

/** An object with the constants and functions that the package exports. */
export function createHasher(source: Source): object {
  const { value, error } = compute(source, null, []);
  if (error !== undefined) {
    throw refusal(
      `${source.package} does not load in this machine's Node either: run npm rebuild ` +
        `${source.package}, or install a version for this Node`,
    );
  }
  const members = (value as readonly [string, ...unknown[]][]).map(([name, ...constant]) => [
    name,
    constant.length > 0 ? constant[0] : (...given: unknown[]) => call(source, name, given),
  ]);
  return Object.fromEntries(members) as object;
}
