/** What `structuredClone` keeps, and what it refuses. */
import { createSecretKey } from 'node:crypto';
import { sayResult, type Cases } from './case.ts';

class Tagged {
  count = 1;
  readonly [Symbol.toStringTag] = 'Tagged';
}

const kindOf = (value: unknown): string => Object.prototype.toString.call(value);

export const clones: Cases = {
  'structuredClone refuses what Node refuses'(say) {
    const values = [
      'Temporal' in globalThis ? Temporal.Instant.fromEpochMilliseconds(0) : new WeakMap(),
      new Map().keys(),
      new URL('http://a'),
      new URLSearchParams('a=1'),
      new Proxy({}, {}),
      new Proxy([], {}),
      Object(Symbol()),
      new WeakRef({}),
      new Intl.Collator(),
      new Headers(),
      new Response('a'),
      new ReadableStream(),
      Promise.resolve(),
    ];
    for (const value of values) {
      try {
        say('kept', kindOf(structuredClone({ value }).value));
      } catch (error) {
        say((error as Error).name);
      }
    }
  },
  async 'structuredClone keeps keys, boxes and shared bytes'(say) {
    const bytes = Uint8Array.of(1, 2, 3, 4);
    const key = await crypto.subtle.importKey('raw', bytes, 'PBKDF2', false, ['deriveBits']);
    const copy = structuredClone({
      boxed: Object(7) as number,
      secret: createSecretKey(bytes),
      key,
      bytes,
      end: new DataView(bytes.buffer, 2),
      abort: new DOMException('late', 'AbortError'),
      caused: new Error('a', { cause: 1 }),
      own: new Tagged(),
      env: process.env,
    });
    copy.end.setUint8(0, 9);
    say(copy.boxed, copy.secret.export(), copy.key.usages, copy.bytes, bytes, copy.own);
    say(copy.abort.name, copy.caused.cause, Object.keys(copy.caused), typeof copy.env);
  },
  'structuredClone transfers'(say) {
    const { buffer } = Uint8Array.of(1, 2);
    const copy = structuredClone({ buffer }, { transfer: [buffer] });
    say(new Uint8Array(copy.buffer), buffer.detached);
    for (const options of [1, { transfer: 1 }, { transfer: [{}] }, {}]) {
      sayResult(say, () => structuredClone(1, options as never));
    }
  },
};
