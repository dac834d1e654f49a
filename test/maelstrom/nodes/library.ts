/** What the nodes of these tests share. A node's first argument names the bug that it has. */
import { createInterface } from 'node:readline';

// oxlint-disable-next-line typescript/no-explicit-any -- messages are whatever JSON arrives
export type Body = Record<string, any>;
type Handler = (body: Body, src: string) => Body | void | Promise<Body | void>;

export const bug = process.argv[2];
export const node = { id: '', all: [] as string[], others: [] as string[] };

const waiting = new Map<number, (reply: Body) => void>();
let lastId = 0;

export function send(dest: string, body: Body): void {
  console.log(JSON.stringify({ src: node.id, dest, body }));
}

/** Resolves with the reply, which may be an error. */
export function call(dest: string, body: Body): Promise<Body> {
  send(dest, { ...body, msg_id: ++lastId });
  return new Promise((resolve) => waiting.set(lastId, resolve));
}

/** A handler returns the fields of its `_ok` reply, or an error. */
export function serve(handlers: Record<string, Handler>): void {
  async function handle(src: string, body: Body): Promise<void> {
    if (body['in_reply_to'] !== undefined) return waiting.get(body['in_reply_to'])?.(body);
    if (body['type'] === 'init') {
      [node.id, node.all] = [body['node_id'], body['node_ids']];
      node.others = node.all.filter((id) => id !== node.id);
    }
    const reply = await handlers[body['type']]?.(body, src);
    if (body['msg_id'] === undefined) return;
    send(src, { type: `${body['type']}_ok`, ...reply, in_reply_to: body['msg_id'] });
  }
  createInterface({ input: process.stdin }).on('line', (line) => {
    const { src, body } = JSON.parse(line) as Body;
    void handle(src, body);
  });
}

/** Changes the value under a key of lin-kv, atomically unless the bug is `no-cas`. */
export async function update<Value, Result>(
  key: string,
  initial: Value,
  change: (value: Value) => Result,
): Promise<Result> {
  for (;;) {
    const from = ((await call('lin-kv', { type: 'read', key }))['value'] ?? initial) as Value;
    const to = structuredClone(from);
    const result = change(to);
    const swap = { type: 'cas', key, from, to, create_if_not_exists: true };
    const reply = await call('lin-kv', bug === 'no-cas' ? { type: 'write', key, value: to } : swap);
    if (reply['type'] !== 'error') return result;
  }
}
