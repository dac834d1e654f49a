/** Calls the user's function that describes binary messages, and survives its mistakes. */
import type { Describe } from '../cluster/index.ts';
import type { BinaryText } from '../wire/index.ts';
import { Descriptions, oneLine } from '../../report/story/index.ts';

export class Describer {
  /** A line about its first failure. */
  readonly problems: string[] = [];
  private readonly describe: Describe | undefined;
  private readonly printed: Descriptions;

  constructor(describe: Describe | undefined, printed = new Descriptions()) {
    this.printed = printed;
    this.describe = describe;
  }

  /** For the messages from one host to another. `port`: that of the server or the receiver. */
  between(from: string, to: string, port: number): BinaryText {
    const { describe } = this;
    const known = new Map<string, string | null>();
    const call = (bytes: string, path: string | undefined): string | null => {
      const route = { from, to, port, ...(path !== undefined && { path }) };
      let what: string;
      try {
        const text: unknown = describe?.(Buffer.from(bytes, 'latin1'), route);
        if (typeof text === 'string' && text.trim() !== '') return oneLine(text);
        const isPromise = typeof (Object(text) as Partial<Promise<unknown>>).then === 'function';
        // Its rejection would otherwise end the process.
        if (isPromise) Promise.resolve(text).catch(() => {});
        what = `returned ${isPromise ? 'a promise' : 'no text'}`;
      } catch (error) {
        what = `threw ${errorText(error)}`;
      }
      const where = `for a message from ${from} to ${to}`;
      this.problems[0] ??= `describe ${what} ${where}; such messages are shown as bytes`;
      return null;
    };
    return (bytes, path) => {
      const key = `${path} ${bytes}`;
      if (describe !== undefined && !known.has(key)) known.set(key, call(bytes, path));
      return known.get(key) ?? this.printed.textOf(bytes);
    };
  }
}

function errorText(error: unknown): string {
  try {
    return `"${oneLine(String(error), 200)}"`;
  } catch {
    // An object without a prototype has no text.
    return 'an object';
  }
}
