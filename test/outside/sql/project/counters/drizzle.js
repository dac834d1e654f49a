import { drizzle } from 'drizzle-orm/node-postgres';
import { integer, pgTable } from 'drizzle-orm/pg-core';
import { count, isFixed, url } from './count.js';

const db = drizzle(url);
const counter = pgTable('counter', { n: integer() });

await count(() =>
  db.transaction(async (tx) => {
    const query = tx.select().from(counter);
    const [{ n }] = await (isFixed ? query.for('update') : query);
    await tx.update(counter).set({ n: n + 1 });
    return n;
  }),
);
