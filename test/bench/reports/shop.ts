/** The test of a web shop on a real Postgres, with three customers at once. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { postgres } from 'schism/stand-ins';
import { ClientSource } from '../../../sim/frontends/simulate/index.ts';
import type {
  ClientTools,
  FinalTools,
  SimulateOptions,
} from '../../../sim/frontends/simulate/index.ts';
import type { Pair } from './pair.ts';
import { simulatedPair, type Test } from './simulated.ts';

interface Customer extends ClientTools {
  /** `call('POST /orders', { sku })`. A GET sends the fields as its query. */
  call(this: void, route: string, fields: object): Promise<{ status: number; body: Answer }>;
  sku(this: void): string;
  account(this: void): string;
}

type Answer = Readonly<Record<string, string>>;
type Rows = Record<string, unknown>[];

export interface ShopPair
  extends Pick<Pair, 'name' | 'cause' | 'reads'>, Pick<SimulateOptions, 'faults' | 'checks'> {
  readonly seed: number;
  /** What a customer does besides browsing. It is passed as text. */
  readonly visit: (customer: Customer) => Promise<unknown>;
  /** Returns what is wrong at the end, if anything. */
  readonly check?: (
    query: (sql: string) => Promise<Rows>,
    noted: (name: string) => unknown[],
  ) => Promise<string | undefined>;
}

/** A check that fails with the first row that the query returns. */
export const noRow =
  (problem: string, sql: string): NonNullable<ShopPair['check']> =>
  async (query) => {
    const [row] = await query(sql);
    return row && `${problem}: ${JSON.stringify(row)}`;
  };

async function browseAnd(visit: ShopPair['visit'], tools: ClientTools): Promise<void> {
  const call: Customer['call'] = async (route, fields) => {
    const [method = '', path] = route.split(' ');
    const query = method === 'GET' ? `?${String(new URLSearchParams(fields as Answer))}` : '';
    const response = await fetch(`http://api:3000${path}${query}`, {
      method,
      headers: { 'content-type': 'application/json' },
      body: method === 'GET' ? null : JSON.stringify(fields),
    });
    return { status: response.status, body: (await response.json()) as Answer };
  };
  const sku = () => `sku-${tools.pick(1, 2, 3, 4, 5, 6)}`;
  const account = () => tools.pick('ann', 'bob', 'cat', 'dan', 'eve');
  if (tools.pick(true, false)) await call('GET /products', { sku: sku() });
  if (tools.pick(true, true, false)) await visit({ ...tools, call, sku, account });
}

const sources = join(import.meta.dirname, 'programs/shop');

export function shopPair(set: Pair['set'], pair: ShopPair): Pair {
  const { name, cause, reads, visit, check, faults = [], ...rest } = pair;
  const [program, more] = set === 'further' ? ['back-office', ['back-office']] : ['api', []];
  const tables = ['schema', ...more].map((file) => join(sources, `${file}.sql`));
  const schema = tables.map((file) => readFileSync(file, 'utf8')).join('');
  const client = `(tools) => (${String(browseAnd)})(${String(visit)}, tools)`;
  const test = {
    programs: {
      db: { run: postgres({ engine: 'server', schema }) },
      api: { run: `./${program}.mjs`, env: { DATABASE_URL: 'postgres://shop@db/shop' } },
    },
    client: new ClientSource(client) as never,
    clients: 3,
    faults,
    duration: '5s',
    ...(check && {
      finally: ({ db, noted }: FinalTools<'db' | 'api'>) => check((sql) => db.query(sql), noted),
    }),
    ...rest,
  };
  return simulatedPair({
    name,
    set,
    cause,
    reads,
    seconds: 5,
    sources,
    test: test as unknown as Test,
  });
}
