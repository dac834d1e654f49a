/** node:readline: Node's own, without a terminal and with promises of the realm. */
import readline, { type ReadLineOptions } from 'node:readline';
import { promisify } from 'node:util';
import { aborted, on } from '../promises/events.ts';
import { refuseOptions, refusing } from '../refusal.ts';

type Given = [options: ReadLineOptions | NodeJS.ReadableStream, output?: NodeJS.WritableStream];
type Asking = { readonly signal?: AbortSignal };
const Base = readline.Interface as unknown as new (options: ReadLineOptions) => readline.Interface;

class Interface extends Base {
  constructor(...[first, output]: Given) {
    const options = 'input' in first ? first : { input: first, output };
    refuseOptions('readline', options, 'terminal', 'programs have no terminal');
    // Node measures crlfDelay by the real clock.
    super({ ...options, terminal: false, crlfDelay: Infinity });
  }
}
function ask(this: Interface, query: string, options: Asking = {}): Promise<string> {
  const { signal } = options;
  return new Promise((resolve, reject) => {
    if (signal?.aborted === true) return reject(aborted(signal));
    signal?.addEventListener('abort', () => reject(aborted(signal)), { once: true });
    question.call(this, query, options, resolve);
  });
}
function question(this: Interface, ...given: unknown[]): void {
  Reflect.apply(Reflect.get(Base.prototype as object, 'question') as () => void, this, given);
}
Object.assign(Interface.prototype, {
  question: Object.assign(question, { [promisify.custom]: ask }),
  [Symbol.asyncIterator](this: Interface): AsyncGenerator {
    // Start buffering lines now, and not at the first call of `next`.
    const lines = on(this, 'line', { close: ['close'] });
    return (async function* () {
      for await (const [line] of lines) yield line;
    })();
  },
});

class PromisingInterface extends Interface {}
Object.assign(PromisingInterface.prototype, { question: ask });

export const readlinePromises = {
  Interface: PromisingInterface,
  createInterface: (...given: Given): Interface => new PromisingInterface(...given),
  ...refusing('readline/promises', 'Readline', 'programs have no terminal'),
};
export const readlineModule = {
  ...readline,
  Interface,
  createInterface: (...given: Given): Interface => new Interface(...given),
  promises: readlinePromises,
};
