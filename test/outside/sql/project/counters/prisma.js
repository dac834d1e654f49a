import { PrismaPg } from '@prisma/adapter-pg';
import { PrismaClient } from '../dist/client.ts';
import { count, isFixed, url } from './count.js';

const db = new PrismaClient({ adapter: new PrismaPg({ connectionString: url }) });

await count(() =>
  db.$transaction(async (tx) => {
    if (isFixed) await tx.$executeRaw`SELECT FROM counter FOR UPDATE`;
    const { n } = await tx.counter.findUnique({ where: { id: 1 } });
    await tx.counter.update({ where: { id: 1 }, data: { n: n + 1 } });
    return n;
  }),
);
