// A shop's routes for customers, in which a switch selects one mistake.
import { mistake } from '../../../bugs/switch.ts';
import { HttpError, pool, route, transaction } from './framework.mjs';

route('GET /products', async ({ sku }) => {
  const { rows } = await pool.query('SELECT name, price, stock FROM products WHERE sku = $1', [
    sku,
  ]);
  return rows[0];
});

route('POST /orders', ({ sku, customer, quantity }) =>
  transaction(async (db) => {
    const { rows } = await db.query(
      mistake('shop-oversold')
        ? 'SELECT stock FROM products WHERE sku = $1'
        : 'SELECT stock FROM products WHERE sku = $1 FOR UPDATE',
      [sku],
    );
    if (rows[0].stock < quantity) throw new HttpError(409, 'sold out');
    await db.query('UPDATE products SET stock = stock - $2 WHERE sku = $1', [sku, quantity]);
    await db.query('INSERT INTO orders (sku, customer, quantity) VALUES ($1, $2, $3)', [
      sku,
      customer,
      quantity,
    ]);
  }),
);

route('POST /top-ups', ({ account, amount }) =>
  transaction(async (db) => {
    const { rows } = await db.query('SELECT balance FROM accounts WHERE id = $1', [account]);
    if (rows[0].balance > 10_000) throw new HttpError(409, 'the wallet is full');
    if (mistake('shop-balance-overwritten')) {
      const balance = rows[0].balance + amount;
      await db.query('UPDATE accounts SET balance = $2 WHERE id = $1', [account, balance]);
    } else {
      await db.query('UPDATE accounts SET balance = balance + $2 WHERE id = $1', [account, amount]);
    }
    await db.query('INSERT INTO ledger (account, amount) VALUES ($1, $2)', [account, amount]);
  }),
);

route('POST /transfers', ({ from, to, amount }) =>
  transaction(async (db) => {
    const changes = [
      { id: from, by: -amount },
      { id: to, by: amount },
    ];
    if (!mistake('shop-lock-order')) changes.sort((a, b) => a.id.localeCompare(b.id));
    for (const { id, by } of changes) {
      await db.query('UPDATE accounts SET balance = balance + $2 WHERE id = $1', [id, by]);
    }
  }),
);

route('POST /withdrawals', ({ account, amount }) =>
  transaction(async (db) => {
    await (mistake('shop-beside-the-transaction') ? pool : db).query(
      'INSERT INTO ledger (account, amount) VALUES ($1, $2)',
      [account, -amount],
    );
    const { rowCount } = await db.query(
      'UPDATE accounts SET balance = balance - $2 WHERE id = $1 AND balance >= $2',
      [account, amount],
    );
    if (rowCount === 0) throw new HttpError(409, 'insufficient funds');
  }),
);

route('POST /login', async ({ customer }) => {
  const token = crypto.randomUUID();
  await pool.query('INSERT INTO sessions (token, customer) VALUES ($1, $2)', [token, customer]);
  return { token };
});

route('GET /me', async ({ token }) => {
  const { rows } = await pool.query('SELECT customer, renewals FROM sessions WHERE token = $1', [
    token,
  ]);
  if (rows.length === 0) throw new HttpError(401, 'not signed in');
  const [{ customer, renewals }] = rows;
  if (mistake('shop-session-comes-back')) {
    await pool.query(
      'INSERT INTO sessions VALUES ($1, $2, $3) ON CONFLICT (token) DO UPDATE SET renewals = $3',
      [token, customer, renewals + 1],
    );
  } else {
    await pool.query('UPDATE sessions SET renewals = $2 WHERE token = $1', [token, renewals + 1]);
  }
  return { customer };
});

route('POST /logout', async ({ token }) => {
  await pool.query('DELETE FROM sessions WHERE token = $1', [token]);
});

route('POST /deliveries', ({ courier, starts, customer }) =>
  transaction(async (db) => {
    if (!mistake('shop-locks-no-row')) {
      await db.query('SELECT id FROM couriers WHERE id = $1 FOR UPDATE', [courier]);
    }
    const { rows } = await db.query(
      'SELECT id FROM deliveries WHERE courier = $1 AND starts < $3 AND ends > $2 FOR UPDATE',
      [courier, starts, starts + 2],
    );
    if (rows.length > 0) throw new HttpError(409, 'the slot is taken');
    await db.query(
      'INSERT INTO deliveries (courier, starts, ends, customer) VALUES ($1, $2, $3, $4)',
      [courier, starts, starts + 2, customer],
    );
  }),
);

route('POST /coupons', async ({ code }) => {
  const db = await pool.connect();
  try {
    await db.query('BEGIN');
    const { rowCount } = await db.query(
      'UPDATE coupons SET uses_left = uses_left - 1 WHERE code = $1 AND uses_left > 0',
      [code],
    );
    if (rowCount === 0) {
      if (!mistake('shop-left-open')) await db.query('ROLLBACK');
      return { accepted: false };
    }
    await db.query('COMMIT');
    return { accepted: true };
  } finally {
    db.release();
  }
});

route('POST /reviews', async ({ id, sku, stars }) => {
  await pool.query('INSERT INTO reviews VALUES ($1, $2, $3)', [id, sku, stars]);
});

route('POST /subscribers', async ({ email }) => {
  const db = await pool.connect();
  try {
    await db.query('INSERT INTO subscribers VALUES ($1)', [email]);
    db.release();
  } catch (error) {
    if (!mistake('shop-never-released')) db.release();
    throw error.code === '23505' ? new HttpError(409, 'already subscribed') : error;
  }
});

route('POST /payments', async ({ reference, amount }) => {
  for (let attempt = 1; ; attempt++) {
    try {
      await pool.query(
        mistake('shop-retried-insert') || attempt === 1
          ? 'INSERT INTO payments (reference, amount) VALUES ($1, $2)'
          : `INSERT INTO payments (reference, amount) SELECT $1, $2
             WHERE NOT EXISTS (SELECT FROM payments WHERE reference = $1)`,
        [reference, amount],
      );
      return;
    } catch (error) {
      if (attempt === 3) throw error;
      await new Promise((resolve) => setTimeout(resolve, 300));
    }
  }
});

function saveAddress(id, city) {
  return transaction(async (db) => {
    await db.query('DELETE FROM addresses WHERE id = $1', [id]);
    await db.query('INSERT INTO addresses VALUES ($1, $2)', [id, city]);
  }).catch((error) => console.error('could not save the address:', error.message));
}

route('PUT /addresses', async ({ id, city }) => {
  if (mistake('shop-not-awaited')) {
    void saveAddress(id, city);
  } else {
    await saveAddress(id, city);
  }
});

route('GET /addresses', async ({ id }) => {
  const { rows } = await pool.query('SELECT city FROM addresses WHERE id = $1', [id]);
  return rows[0] ?? {};
});
