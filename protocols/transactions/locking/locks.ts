/**
 * A lock table with shared and exclusive locks. Queues are FIFO, except that an upgrade from shared
 * to exclusive goes to the front (Gray and Reuter 1993, §7.8).
 */

export type Mode = 'shared' | 'exclusive';

/** Orders transactions: the smaller `at`, then the smaller name, is the older one. */
export type Age = { readonly at: number; readonly name: string };

/** A transaction that holds a lock, or waits for it. */
export type Claim = { readonly transaction: string; readonly age: Age; readonly mode: Mode };

export type Lock = { readonly key: string; holders: Claim[]; queue: Claim[] };

/** A waiting claim that has been granted. */
export type Grant = { readonly key: string; readonly claim: Claim };

export function isOlder(a: Age, b: Age): boolean {
  return a.at === b.at ? a.name < b.name : a.at < b.at;
}

export function conflicts(a: Claim, b: Claim): boolean {
  return a.transaction !== b.transaction && (a.mode === 'exclusive' || b.mode === 'exclusive');
}

/** Requests a lock. Returns true if it is granted, and false if the claim must wait. */
export function acquire(locks: Lock[], key: string, claim: Claim): boolean {
  const lock = lockOf(locks, key);
  const own = lock.holders.find(({ transaction }) => transaction === claim.transaction);
  if (own !== undefined && (own.mode === 'exclusive' || claim.mode === 'shared')) return true;
  if (own === undefined) lock.queue.push(claim);
  else lock.queue.unshift(claim);
  return grant(lock).some(({ claim: granted }) => granted === claim);
}

/** Releases a transaction's locks and claims. Returns the claims granted as a result. */
export function release(locks: Lock[], transaction: string): readonly Grant[] {
  const granted: Grant[] = [];
  for (const lock of locks) {
    const before = lock.holders.length + lock.queue.length;
    lock.holders = lock.holders.filter((claim) => claim.transaction !== transaction);
    lock.queue = lock.queue.filter((claim) => claim.transaction !== transaction);
    if (lock.holders.length + lock.queue.length < before) granted.push(...grant(lock));
  }
  forgetFree(locks);
  return granted;
}

/** Releases only shared locks, which is safe once a transaction requests no more. */
export function releaseShared(locks: Lock[], transaction: string): readonly Grant[] {
  const granted: Grant[] = [];
  for (const lock of locks) {
    const stays = ({ transaction: holder, mode }: Claim) =>
      holder !== transaction || mode === 'exclusive';
    if (lock.holders.every(stays)) continue;
    lock.holders = lock.holders.filter(stays);
    granted.push(...grant(lock));
  }
  forgetFree(locks);
  return granted;
}

/** The holders and earlier waiters that conflict with a waiting claim. */
export function blockersOf({ holders, queue }: Lock, claim: Claim): readonly Claim[] {
  const earlier = queue.slice(0, queue.indexOf(claim));
  return [...holders, ...earlier].filter((other) => conflicts(claim, other));
}

function lockOf(locks: Lock[], key: string): Lock {
  const known = locks.find((lock) => lock.key === key);
  if (known !== undefined) return known;
  const lock: Lock = { key, holders: [], queue: [] };
  locks.push(lock);
  return lock;
}

/** Grants claims from the front of the queue while they are compatible with all holders. */
function grant(lock: Lock): Grant[] {
  const granted: Grant[] = [];
  for (;;) {
    const [claim] = lock.queue;
    if (claim === undefined || lock.holders.some((holder) => conflicts(claim, holder))) break;
    lock.queue.shift();
    lock.holders = [
      ...lock.holders.filter(({ transaction }) => transaction !== claim.transaction),
      claim,
    ];
    granted.push({ key: lock.key, claim });
  }
  return granted;
}

function forgetFree(locks: Lock[]): void {
  for (let i = locks.length - 1; i >= 0; i--) {
    const lock = locks[i] as Lock; // i < length
    if (lock.holders.length === 0 && lock.queue.length === 0) locks.splice(i, 1);
  }
}
