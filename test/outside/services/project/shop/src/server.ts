import { PrismaPg } from '@prisma/adapter-pg';
import express from 'express';
import helmet from 'helmet';
import { PrismaClient } from './generated/client.js';

const adapter = new PrismaPg({ connectionString: process.env.DATABASE_URL });
const prisma = new PrismaClient({ adapter });
const app = express().use(helmet(), express.json());

app.get('/products', async (_request, response) => {
  response.json(await prisma.product.findMany());
});

app.post('/products/:id/orders', async ({ params: { id } }, response) => {
  const order = await prisma.$transaction(async (tx) => {
    const { stock } = await tx.product.findUniqueOrThrow({ where: { id } });
    if (stock === 0) return undefined;
    await tx.product.update({ where: { id }, data: { stock: stock - 1 } });
    return tx.order.create({ data: { productId: id } });
  });
  if (order) response.status(201).json(order);
  else response.status(409).json({ error: 'sold out' });
});

const server = app.listen(process.env.PORT ?? 3000);
process.on('SIGTERM', () => server.close(() => prisma.$disconnect()));
