/** Mistakes of other kinds. The authors of the reports had not seen them: do not tune on them. */
import { DIVERGED, FIRST_LEADS, raftPair, type RaftPair } from './rafts.ts';
import { noRow, shopPair, type ShopPair } from './shop.ts';

const rafts: readonly RaftPair[] = [
  {
    name: 'raft-old-leader-obeyed',
    cause: 'A follower accepts an AppendEntries of an earlier term.',
    reads: ['term'],
    transport: 'udp',
    faults: [
      FIRST_LEADS,
      { at: '600ms', kill: ['raft-2', 'raft-3'], for: '700ms' },
      { at: '1250ms', isolate: 'raft-1', for: '1500ms' },
    ],
    seed: 1,
  },
  {
    name: 'raft-entries-not-persisted',
    cause: 'A follower acknowledges entries without writing them to its disk.',
    reads: ['prevLogIndex', 'entries'],
    transport: 'tcp',
    faults: [
      FIRST_LEADS,
      { at: '1500ms', kill: 'raft-1' },
      { at: '1500ms', kill: ['raft-2', 'raft-3'], for: '200ms' },
    ],
    seed: 1,
  },
  {
    name: 'raft-own-vote-forgotten',
    cause: 'A candidate counts its own vote but does not record it, and so votes for a rival too.',
    reads: ['term'],
    transport: 'udp',
    faults: { delay: true },
    latencyMs: 80,
    seed: 8,
  },
  {
    name: 'raft-conflict-kept',
    cause: 'A follower appends only what lies beyond its log, and keeps entries that conflict.',
    reads: ['prevLogIndex', 'entries'],
    transport: 'tcp',
    faults: [FIRST_LEADS, ...DIVERGED.slice(0, 2)],
    seed: 1,
  },
  {
    name: 'raft-role-kept',
    cause: 'A server that learns of a later term adopts it without becoming a follower.',
    reads: ['term'],
    transport: 'http',
    faults: [{ at: '900ms', pause: '{leader}', for: '900ms' }],
    seed: 1,
  },
];

const services: readonly ShopPair[] = [
  {
    name: 'shop-stale-cache',
    cause: 'A reader caches an old price after the writer has invalidated the entry.',
    reads: ['sku', '$1', 'price'],
    seed: 1,
    visit: async ({ call, id, pick }) => {
      const [sku, price] = [id.replace('client', 'sku'), pick(110, 120, 130, 140)];
      await Promise.all([call('GET /offers', { sku }), call('PUT /prices', { sku, price })]);
      const { body } = await call('GET /offers', { sku });
      if (Number(body['price']) !== price) throw new Error(`set ${price}, read ${body['price']}`);
    },
  },
  {
    name: 'shop-conflict-ignored',
    cause: 'An optimistic UPDATE matches no row, and the handler reports success all the same.',
    reads: ['$1', '$3'],
    seed: 2,
    visit: async ({ call, note, pick }) => {
      const item = crypto.randomUUID().slice(0, 6);
      const { status } = await call('POST /cart-items', { cart: pick('ann', 'bob'), item });
      if (status === 200) note('items', item);
    },
    async check(query, noted) {
      const carts = JSON.stringify(await query('SELECT items FROM carts'));
      const isLost = noted('items').some((item) => !carts.includes(item as string));
      return isLost ? 'an item that was added is in no cart' : undefined;
    },
  },
  {
    name: 'shop-error-swallowed',
    cause: 'A caught unique violation has aborted the transaction, so its COMMIT rolls back.',
    reads: ['$1'],
    seed: 1,
    visit: async ({ call, id: author, note, sku, pick }) => {
      const [id, topic] = [crypto.randomUUID(), `${pick('refund', 'delay', 'damage')}/${sku()}`];
      if ((await call('POST /tickets', { id, author, topic })).status === 200) note('tickets', id);
    },
    async check(query, noted) {
      const [{ length }, opened] = [await query('SELECT id FROM tickets'), noted('tickets').length];
      return length < opened ? `${opened} tickets were opened, ${length} are stored` : undefined;
    },
  },
  {
    name: 'shop-events-out-of-order',
    cause: 'A tracking event that arrives late overwrites the status of a later one.',
    reads: ['parcel', 'step'],
    seed: 1,
    visit: async ({ call }) => {
      const parcel = crypto.randomUUID().slice(0, 8);
      const first = call('POST /tracking', { parcel, status: 'shipped', step: 1 });
      await new Promise((resolve) => setTimeout(resolve, 8));
      await Promise.all([first, call('POST /tracking', { parcel, status: 'delivered', step: 2 })]);
    },
    check: noRow('a parcel is not delivered', 'SELECT id FROM parcels WHERE step < 2 ORDER BY 1'),
  },
  {
    name: 'shop-shared-context',
    cause: 'The customer is kept in a global across an await, where another request replaces it.',
    reads: ['$1'],
    seed: 1,
    visit: ({ call, id, sku }) =>
      call('POST /downloads', { customer: id, file: `${id}/invoice.pdf`, sku: sku() }),
    check: noRow(
      'a download is booked for another customer',
      "SELECT * FROM downloads WHERE file NOT LIKE customer || '/%' ORDER BY 1, 2",
    ),
  },
];

export const further = [
  ...rafts.map((pair) => raftPair('further', pair)),
  ...services.map((pair) => shopPair('further', pair)),
];
