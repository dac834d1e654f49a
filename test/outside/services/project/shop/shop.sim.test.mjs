import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulate } from 'schism';

test('no product is sold more often than it was in stock', () =>
  simulate({
    compose: './compose.yaml',
    async client({ pick }) {
      await fetch(`http://api:3000/products/${pick('lamp', 'desk')}/orders`, { method: 'POST' });
    },
    async finally({ db }) {
      assert.deepEqual(
        await db.query('select product_id from orders group by 1 having count(*) > 5'),
        [],
      );
    },
    runs: 10,
    time: '5m',
  }));
