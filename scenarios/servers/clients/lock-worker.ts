/** Takes a lock in etcd, and books the next number while it holds it. */
import { setTimeout as sleep } from 'node:timers/promises';
import { observe } from 'schism/observe';
import { member } from './etcd.ts';

const etcd = member('etcd');
const booked: number[] = [];

async function book(): Promise<void> {
  // The revision at which the lock was created is the fencing token.
  const [lock] = (await etcd.get('lock').exec()).kvs;
  const number = ((await etcd.get('number').number()) ?? 0) + 1;
  await sleep(800);
  const put = etcd.put('number').value(number);
  if (process.env['FENCED'] === undefined) await put;
  else {
    if (lock?.lease !== (await held.leaseId())) return;
    const fence = etcd.if('lock', 'Create', '==', Number(lock.create_revision));
    if (!(await fence.then(put).commit()).succeeded) return;
  }
  booked.push(number);
  observe({ booked });
}

let held = etcd.lock('lock');
for (;;) {
  held = etcd.lock('lock').ttl(2);
  await held.do(book).catch(() => {});
  await sleep(200 + 400 * Math.random());
}
