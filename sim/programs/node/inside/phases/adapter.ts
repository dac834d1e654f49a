/** Makes an adapter module answer Maelstrom's requests, as an executable adapter does itself. */
import type { Source } from '../running.ts';
import { describeError, loadAdapter, onRequests, sendReply } from './adapter-module.ts';
import type { Fields, Method } from './adapter-module.ts';

type Request = Fields & { readonly type: string };

/** Maelstrom's error codes. */
const NOT_SUPPORTED = 10;
const NO_EFFECT = 11;
const MISTAKE = 12;
const UNKNOWN = 13;
const PRECONDITION_FAILED = 22;

const OPERATIONS: readonly string[] = ['read', 'write', 'cas', 'add', 'send', 'poll', 'txn'];

/** `needed`: the operations and commands that the workload will ask for. */
export function runAdapter(main: Source, needed: readonly string[]): void {
  const adapter = new Adapter(main, needed);
  onRequests(main, (line) => {
    const { msg_id: id, ...request } = (JSON.parse(line) as { body: Request }).body;
    const textOf = (reply: Fields): string => {
      const body = { type: `${request.type}_ok`, ...reply, in_reply_to: id };
      return JSON.stringify({ body }, visibly);
    };
    void adapter
      .answer(request)
      .then(textOf)
      .catch((error: unknown) => textOf(errorReply(error)))
      .then(sendReply);
  });
}

/** JSON would turn these into null, which means that a key has no value. */
function visibly(_key: string, value: unknown): unknown {
  if (typeof value === 'bigint') return Number(value);
  const isLost = value === undefined || (typeof value === 'number' && !Number.isFinite(value));
  if (isLost) return `<${String(value)}>`;
  // A promise, a set or a response would look like an empty object.
  const tag = (Object(value) as { [Symbol.toStringTag]?: string })[Symbol.toStringTag];
  return tag === undefined ? value : `<a ${tag}>`;
}

class Adapter {
  private readonly main: Source;
  private readonly needed: readonly string[];
  private connection: Fields = {};

  constructor(main: Source, needed: readonly string[]) {
    this.main = main;
    this.needed = needed;
  }

  async answer({ type, ...fields }: Request): Promise<Fields> {
    if (type === 'init') return this.connect(fields);
    if (type === 'poll') return this.poll(fields['offsets'] as Fields);
    if (type === 'send') {
      return { offset: await this.call(type, { ...fields, key: Number(fields['key']) }) };
    }
    const result = await this.call(type, fields);
    if (type === 'read') return { value: result };
    if (type === 'txn') return { txn: result };
    if (type === 'cas') {
      if (result === true) return {};
      if (result === false) return { type: 'error', code: PRECONDITION_FAILED };
      return mistake(`it returned ${JSON.stringify(result, visibly)}; expected true or false`);
    }
    // `fetch` does not throw on a status of 500, and such a write must not count as confirmed.
    const { ok, status } = Object(result) as Fields;
    if (ok === false) throw new Error(`status ${String(status)}`);
    return result === false ? mistake('it returned false; to report a failure, throw') : {};
  }

  private async connect({ node_id: host, node_ids: hosts }: Fields): Promise<Fields> {
    // A broken connection may fail to close, or never finish closing.
    void close(this.connection).catch(() => {});
    this.connection = {};
    let open: Method;
    try {
      open = await loadAdapter(this.main, 'connect');
    } catch (error) {
      return { ...errorReply(error), code: MISTAKE };
    }
    this.connection = Object(await open(host, hosts)) as Fields;
    const missing = this.needed.filter((name) => typeof this.ownerOf(name)[name] !== 'function');
    return missing.length === 0 ? {} : { type: 'error', code: NOT_SUPPORTED, missing };
  }

  private async poll(offsets: Fields): Promise<Fields> {
    const msgs: Record<string, unknown> = {};
    for (const [key, offset] of Object.entries(offsets)) {
      msgs[key] = await this.call('poll', { key: Number(key), offset });
    }
    return { msgs };
  }

  private ownerOf(name: string): Fields {
    const { connection } = this;
    return OPERATIONS.includes(name) ? connection : (Object(connection['commands']) as Fields);
  }

  private async call(name: string, fields: Fields): Promise<unknown> {
    const result = await (this.ownerOf(name)[name] as Method)(fields);
    // An error that the adapter has caught and returned confirms nothing.
    if (result instanceof Error) throw result;
    return result;
  }
}

async function close(connection: Fields): Promise<void> {
  await (connection['close'] as Method | undefined)?.();
}

const mistake = (text: string): Fields => ({ type: 'error', code: MISTAKE, text });

function errorReply(error: unknown): Fields {
  const { name } = Object(error) as Partial<Error>;
  return {
    type: 'error',
    code: name === 'NoEffect' ? NO_EFFECT : UNKNOWN,
    ...describeError(error),
  };
}
