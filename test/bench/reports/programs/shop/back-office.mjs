// A shop's further routes, in which a switch selects one mistake.
import { mistake } from '../../../bugs/switch.ts';
import { HttpError, pool, route, transaction } from './framework.mjs';

const offers = new Map();

async function loadOffer(sku) {
  const product = await pool.query('SELECT price FROM products WHERE sku = $1', [sku]);
  const rating = await pool.query('SELECT avg(stars) AS stars FROM reviews WHERE sku = $1', [sku]);
  return { ...product.rows[0], ...rating.rows[0] };
}

route('GET /products', ({ sku }) => loadOffer(sku));

route('GET /offers', async ({ sku }) => {
  if (offers.has(sku)) return offers.get(sku);
  const offer = mistake('shop-stale-cache') ? await loadOffer(sku) : loadOffer(sku);
  offers.set(sku, offer);
  return offer;
});

route('PUT /prices', async ({ sku, price }) => {
  await pool.query('UPDATE products SET price = $2 WHERE sku = $1', [sku, price]);
  offers.delete(sku);
});

route('POST /cart-items', async ({ cart, item }) => {
  const { rows } = await pool.query('SELECT items, version FROM carts WHERE id = $1', [cart]);
  const [{ items, version }] = rows;
  const update = 'UPDATE carts SET items = $2, version = $3 + 1 WHERE id = $1 AND version = $3';
  if (mistake('shop-conflict-ignored')) {
    await pool.query(update, [cart, `${items} ${item}`, version]);
  } else {
    const { rowCount } = await pool.query(update, [cart, `${items} ${item}`, version]);
    if (rowCount === 0) throw new HttpError(409, 'the cart has changed');
  }
});

route('POST /tickets', ({ id, author, topic }) =>
  transaction(async (db) => {
    await db.query('INSERT INTO tickets VALUES ($1, $2, $3)', [id, author, topic]);
    if (mistake('shop-error-swallowed')) {
      await db.query('INSERT INTO topics VALUES ($1)', [topic]).catch((error) => {
        if (error.code !== '23505') throw error;
      });
    } else {
      await db.query('INSERT INTO topics VALUES ($1) ON CONFLICT DO NOTHING', [topic]);
    }
  }),
);

route('POST /tracking', async ({ parcel, status, step }) => {
  await pool.query(
    mistake('shop-events-out-of-order')
      ? 'INSERT INTO parcels VALUES ($1, $2, $3) ' +
          'ON CONFLICT (id) DO UPDATE SET status = $2, step = $3'
      : `INSERT INTO parcels VALUES ($1, $2, $3)
         ON CONFLICT (id) DO UPDATE SET status = $2, step = $3 WHERE parcels.step < $3`,
    [parcel, status, step],
  );
});

const context = {};

route('POST /downloads', async ({ customer, file, sku }) => {
  context.customer = customer;
  const { rowCount } = await pool.query('SELECT name FROM products WHERE sku = $1', [sku]);
  if (rowCount === 0) throw new HttpError(404, 'no such product');
  await pool.query('INSERT INTO downloads VALUES ($1, $2)', [
    file,
    mistake('shop-shared-context') ? context.customer : customer,
  ]);
});
