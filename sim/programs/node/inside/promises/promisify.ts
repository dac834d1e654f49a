/** util.promisify with promises of the realm. */
import stream from 'node:stream';
import util from 'node:util';
import { expectFunction } from '../wrong-argument.ts';
import { streamPromises } from './streams.ts';

type Callback = (error: unknown, ...values: unknown[]) => void;
type Original = ((...given: unknown[]) => unknown) & { [util.promisify.custom]?: unknown };

export function promisify(original: Original): unknown {
  expectFunction('original', original);
  if ((original as unknown) === stream.finished) return streamPromises.finished;
  if ((original as unknown) === stream.pipeline) return streamPromises.pipeline;
  const custom = original[util.promisify.custom];
  if (custom !== undefined) {
    expectFunction('util.promisify.custom', custom);
    Reflect.defineProperty(custom, util.promisify.custom, { value: custom, configurable: true });
    return custom;
  }
  function promised(this: unknown, ...given: unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const callback: Callback = (error, value) => {
        if (error) reject(error);
        else resolve(value);
      };
      original.call(this, ...given, callback);
    });
  }
  Object.setPrototypeOf(promised, Object.getPrototypeOf(original) as object);
  return Object.defineProperties(promised, {
    [util.promisify.custom]: { value: promised, configurable: true },
    ...Object.getOwnPropertyDescriptors(original),
    name: { value: original.name, configurable: true },
  });
}
promisify.custom = util.promisify.custom;
