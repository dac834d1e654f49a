import knex from 'knex';
import { count, isFixed, url } from './count.js';

const db = knex({ client: 'pg', connection: url });

await count(() =>
  db.transaction(async (tx) => {
    const query = tx('counter').first('n');
    const { n } = await (isFixed ? query.forUpdate() : query);
    await tx('counter').update({ n: n + 1 });
    return n;
  }),
);
