import postgres from 'postgres';
import { count, isFixed, url } from './count.js';

const sql = postgres(url);

await count(() =>
  sql.begin(async (tx) => {
    const lock = isFixed ? tx`FOR UPDATE` : tx``;
    const [{ n }] = await tx`SELECT n FROM counter ${lock}`;
    await tx`UPDATE counter SET n = ${n + 1}`;
    return n;
  }),
);
