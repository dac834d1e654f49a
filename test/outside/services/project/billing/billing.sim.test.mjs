import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulate } from 'schism';

test('an order has at most one invoice', () =>
  simulate({
    compose: './compose.yaml',
    setup: 'npm run migrate',
    async client() {
      const body = new URLSearchParams({ email: 'a@example.com' });
      await fetch('http://api:3000/orders', { method: 'POST', body });
    },
    async finally({ db }) {
      assert.deepEqual(
        await db.query('select order_id from invoices group by 1 having count(*) > 1'),
        [],
      );
    },
    runs: 10,
    time: '5m',
  }));
