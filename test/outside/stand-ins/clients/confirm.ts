/** Adds numbers to a set, and checks that every confirmed one stays in it. */
import { setTimeout as sleep } from 'node:timers/promises';
import { observe } from 'schism/observe';

/** A connection that is never reopened, because WAIT only covers the writes of its own. */
export interface Session {
  readonly call: (...words: string[]) => Promise<unknown>;
  readonly close: () => unknown;
}

const confirmed: string[] = [];
const { REPLICAS = '0' } = process.env;

const inTime = <Result>(promise: Promise<Result>): Promise<Result> =>
  Promise.race([promise, sleep(2000).then(() => Promise.reject(new Error('timeout')))]);

async function write({ call }: Session, member: string): Promise<void> {
  await inTime(call('SADD', 'numbers', member));
  const [count, members] = await inTime(
    Promise.all([call('WAIT', REPLICAS, '500'), call('SMEMBERS', 'numbers')]),
  );
  if (Number(count) < Number(REPLICAS)) return;
  const present = new Set(members as Iterable<string>);
  const lost = confirmed.filter((one) => !present.has(one));
  confirmed.push(member);
  observe({ lost: lost.join(), servedAt: performance.now() });
}

export async function confirmForEver(open: () => Session): Promise<never> {
  for (let count = 0; ; await sleep(300)) {
    const session = open();
    try {
      for (; ; await sleep(500)) await write(session, String(count++));
    } catch {
      await session.close();
    }
  }
}
