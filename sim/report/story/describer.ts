/** Calls the user's function that describes binary messages, and survives its mistakes. */
import type { Describe } from '../../programs/cluster/index.ts';
import type { BinaryText } from '../../programs/wire/index.ts';

const LONGEST = 2000;

export class Describer {
  /** A line about its first failure. */
  readonly problems: string[] = [];
  private readonly describe: Describe | undefined;

  constructor(describe: Describe | undefined) {
    this.describe = describe;
  }

  /** For the messages from one host to another. `port`: that of the server or the receiver. */
  between(from: string, to: string, port: number): BinaryText {
    const { describe } = this;
    const known = new Map<string, string | null>();
    const call = (bytes: string): string | null => {
      let what: string;
      try {
        const text: unknown = describe?.(Buffer.from(bytes, 'latin1'), { from, to, port });
        if (typeof text === 'string' && text.trim() !== '') return oneLine(text, LONGEST);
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
    return (bytes) => {
      if (describe !== undefined && !known.has(bytes)) known.set(bytes, call(bytes));
      return known.get(bytes) ?? null;
    };
  }
}

const oneLine = (text: string, most: number) =>
  text
    .slice(0, most)
    .replaceAll(/[\s\p{C}]+/gu, ' ')
    .trim();

function errorText(error: unknown): string {
  try {
    return `"${oneLine(String(error), 200)}"`;
  } catch {
    // An object without a prototype has no text.
    return 'an object';
  }
}
