import { PrismaPg } from '@prisma/adapter-pg';
import bcrypt from 'bcryptjs';
import express from 'express';
import { PrismaClient } from './dist/client.ts';

const adapter = new PrismaPg({ connectionString: process.env.DATABASE_URL });
const { users } = new PrismaClient({ adapter });
const app = express().use(express.json());

app.post('/users', async ({ body: { email, password } }, response) => {
  await users.create({
    data: { email, hash: await bcrypt.hash(password, await bcrypt.genSalt()) },
  });
  response.sendStatus(201);
});
app.post('/login', async ({ body: { email, password } }, response) => {
  const { hash } = await users.findUniqueOrThrow({ where: { email } });
  response.sendStatus((await bcrypt.compare(password, hash)) ? 200 : 401);
});
app.listen(3000);
