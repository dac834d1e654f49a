import { PrismaPg } from '@prisma/adapter-pg';
import { PrismaClient } from '../dist/client.ts';

const db = new PrismaClient({ adapter: new PrismaPg('postgres://app@db/app') });
const update = process.env.FIXED === 'yes' ? { id: 1 } : {};
await db.counter.upsert({ where: { id: 1 }, create: { id: 1, n: 0 }, update });
