/** Mistakes in a web shop on Postgres. */
import { noRow, shopPair, type ShopPair } from './shop.ts';

const ledgerAgrees = noRow(
  'a balance differs from its ledger',
  `SELECT accounts.id, balance, 100 + sum(amount)::int AS ledger
   FROM accounts JOIN ledger ON account = accounts.id
   GROUP BY 1 HAVING balance <> 100 + sum(amount) ORDER BY 1`,
);

const long: readonly ShopPair[] = [
  {
    name: 'shop-oversold',
    cause: 'An order checks the stock without locking the row, so two orders take the last items.',
    reads: ['$1'],
    seed: 4,
    visit: ({ call, sku, id, pick }) =>
      call('POST /orders', { sku: sku(), customer: id, quantity: pick(1, 1, 2) }),
    check: noRow('stock is negative', 'SELECT sku, stock FROM products WHERE stock < 0 ORDER BY 1'),
  },
  {
    name: 'shop-balance-overwritten',
    cause: 'A top-up writes back a balance that it read earlier, and so undoes a concurrent one.',
    reads: ['$1', 'balance'],
    seed: 1,
    visit: ({ call, account, pick }) =>
      call('POST /top-ups', { account: account(), amount: pick(5, 10, 20) }),
    check: ledgerAgrees,
  },
  {
    name: 'shop-lock-order',
    cause: 'Two opposite transfers lock their accounts in opposite orders, and deadlock.',
    reads: ['from', 'to', '$1'],
    seed: 2,
    visit: async ({ call, account, pick }) => {
      const [from, to] = pick([account(), 'eve'], ['ann', 'bob'], ['bob', 'ann']);
      const { status } = await call('POST /transfers', { from, to, amount: 5 });
      if (status !== 200) throw new Error(`a transfer was answered with ${status}`);
    },
  },
  {
    name: 'shop-beside-the-transaction',
    cause: 'A withdrawal writes its ledger row through the pool, so a rollback does not undo it.',
    reads: ['$1'],
    seed: 1,
    visit: ({ call, account, pick }) =>
      call('POST /withdrawals', { account: account(), amount: pick(10, 30, 40) }),
    check: ledgerAgrees,
  },
  {
    name: 'shop-session-comes-back',
    cause: 'A request renews its session by an upsert, which undoes a concurrent logout.',
    reads: ['$1'],
    seed: 1,
    visit: async ({ call, id, note, pick }) => {
      const { token } = (await call('POST /login', { customer: id })).body;
      await call('GET /me', { token });
      if (pick(true, true, false)) return;
      await Promise.all([call('GET /me', { token }), call('POST /logout', { token })]);
      note('signed out', token);
    },
    async check(query, noted) {
      const rows = await query('SELECT token FROM sessions ORDER BY 1');
      const isValid = rows.some(({ token }) => noted('signed out').includes(token));
      return isValid ? 'a session is valid after its logout' : undefined;
    },
  },
  {
    name: 'shop-locks-no-row',
    cause: 'FOR UPDATE locks nothing while a slot is free, so two overlapping bookings both pass.',
    reads: ['$1'],
    seed: 7,
    visit: ({ call, id, pick }) =>
      call('POST /deliveries', {
        courier: pick('north', 'south', 'east'),
        starts: pick(8, 9, 10, 11, 12, 13, 14, 15, 16),
        customer: id,
      }),
    check: noRow(
      'two deliveries overlap',
      `SELECT a.courier, a.starts, b.starts AS other FROM deliveries a JOIN deliveries b
       ON a.courier = b.courier AND a.id < b.id AND a.starts < b.ends AND b.starts < a.ends
       ORDER BY a.id`,
    ),
  },
  {
    name: 'shop-left-open',
    cause:
      'A refused coupon returns its connection to the pool inside a transaction, so later ' +
      'writes on it are never committed.',
    reads: ['$1'],
    seed: 1,
    visit: async ({ call, sku, note, pick }) => {
      if (pick(true, false)) await call('POST /coupons', { code: pick('WELCOME', 'SPRING') });
      const id = crypto.randomUUID();
      const { status } = await call('POST /reviews', { id, sku: sku(), stars: pick(1, 3, 5) });
      if (status === 200) note('reviews', id);
    },
    async check(query, noted) {
      const stored = (await query('SELECT id FROM reviews')).map(({ id }) => id);
      const lost = noted('reviews').find((id) => !stored.includes(id));
      return lost === undefined ? undefined : `the review ${lost as string} is lost`;
    },
  },
  {
    name: 'shop-never-released',
    cause: 'A duplicate subscription does not release its connection, until the pool is empty.',
    reads: ['$1'],
    seed: 1,
    checks: ['no-hang'],
    visit: ({ call, account, pick }) =>
      call('POST /subscribers', { email: `${account()}@example.${pick('com', 'org')}` }),
  },
  {
    name: 'shop-retried-insert',
    cause: 'An INSERT whose reply was lost with its connection is retried, and inserts again.',
    reads: ['$1'],
    seed: 1,
    faults: { break: ['db'] },
    visit: ({ call, pick }) =>
      call('POST /payments', { reference: crypto.randomUUID(), amount: pick(100, 250) }),
    check: noRow(
      'a payment is booked twice',
      'SELECT reference FROM payments GROUP BY 1 HAVING count(*) > 1 ORDER BY 1',
    ),
  },
  {
    name: 'shop-not-awaited',
    cause: 'The handler answers without awaiting the save, so the next read can come first.',
    reads: ['id'],
    seed: 1,
    visit: async ({ call, id, pick }) => {
      const city = pick('Oslo', 'Lima', 'Pune');
      await call('PUT /addresses', { id, city });
      await new Promise((resolve) => setTimeout(resolve, 60));
      const { body } = await call('GET /addresses', { id });
      if (body['city'] !== city) throw new Error(`saved ${city}, but read ${body['city']}`);
    },
  },
];

export const services = long.map((pair) => shopPair('long', pair));
