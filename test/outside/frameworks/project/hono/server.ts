import './tracing.ts';
import { serve } from '@hono/node-server';
import { hash, verify } from '@node-rs/argon2';
import { eq } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/node-postgres';
import { migrate } from 'drizzle-orm/node-postgres/migrator';
import { pgTable, text } from 'drizzle-orm/pg-core';
import { Hono } from 'hono';

const users = pgTable('users', { email: text().primaryKey(), hash: text().notNull() });
const db = drizzle(process.env.DATABASE_URL!);
await migrate(db, { migrationsFolder: './drizzle' });

const app = new Hono();
app.post('/users', async (c) => {
  const { email, password } = await c.req.json();
  await db.insert(users).values({ email, hash: await hash(password) });
  return c.body(null, 201);
});
app.post('/login', async (c) => {
  const { email, password } = await c.req.json();
  const [user] = await db.select().from(users).where(eq(users.email, email));
  return c.body(null, (await verify(user.hash, password)) ? 200 : 401);
});
serve({ fetch: app.fetch, port: 3000 });
