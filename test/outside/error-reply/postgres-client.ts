/** Prints what follows a cancelled statement. With `PORT`, a real server cancels by itself. */
import { Client, type DatabaseError } from 'pg';

const { PORT } = process.env;
const place = PORT === undefined ? { host: 'db' } : { host: '127.0.0.1', port: Number(PORT) };
const client = new Client({ ...place, user: 'postgres' });
const cancel = 'from pg_sleep(pg_cancel_backend(pg_backend_pid())::int)';
const cancelled = (value: string) => `insert into t select ${value} ${PORT ? cancel : ''}`;

async function print(text: string, values: number[] = []): Promise<void> {
  const answer = await client.query(text, values).then(
    ({ command, rows }) => [command, rows],
    ({ severity, code, message, routine, position }: DatabaseError) => {
      return [severity, code, message, routine, position];
    },
  );
  console.log(JSON.stringify(answer));
}

await client.connect();
await print('create table t (n int)');
await print('begin');
await print('insert into t values (1)');
await print('savepoint here');
await print(cancelled('2'));
await print('select n from t');
await print('rollback to here');
await print(cancelled('$1'), [3]);
await print('insert into t values ($1)', [4]);
await print('commit');
await print(cancelled('$1'), [5]);
await print('insert into t values (6)');
await print('select n from t');
await client.end();
