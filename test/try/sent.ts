/** Runs the source of a generated client with a stub of `http`. */
import { runInNewContext } from 'node:vm';
import type { Plan } from '../../sim/frontends/try/client-text.ts';
import type { Sample } from '../../sim/frontends/try/steps.ts';

export const planOf = (sample: Sample, origin = 'http://api'): Plan => ({
  origin,
  headers: {},
  account: null,
  flows: [
    {
      kind: 'use',
      subject: '',
      actions: [{ step: { ...sample, operation: '', name: '' }, how: 'send' }],
    },
  ],
});

/** The arguments of its request. */
export async function sentBy(source: string, globals = {}): Promise<unknown[]> {
  let sent: unknown[] = [];
  const send = (...given: unknown[]) => (sent = given);
  const tools = {
    http: () => ({ get: send, post: send }),
    pick: (one: unknown) => one,
    unique: () => '7',
  };
  await runInNewContext(`({ ${source} }).client(tools)`, {
    tools,
    URL,
    URLSearchParams,
    ...globals,
  });
  return sent;
}
