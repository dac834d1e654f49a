// A Maelstrom node whose answers 0.13.0 judged wrongly.
const store = new Map();
let echoes = 0;
const answers = {
  init: () => ({}),
  echo({ echo }) {
    if (typeof echo === 'object') return { echo: Object.fromEntries(Object.entries(echo).reverse()) };
    return echoes++ < 55 ? { echo } : { type: 'error', code: 11 };
  },
  write: ({ key, value }) => (store.set(key, value), {}),
  read: ({ key }) => (store.has(key) ? { value: store.get(key) } : { type: 'error', code: 20 }),
  cas: ({ key, from, to }) =>
    store.get(key) === from ? (store.set(key, to), {}) : { type: 'error', code: 20 },
  txn: ({ txn }) => ({ txn: txn.map(([kind, key, value]) => [kind, key, value ?? 999]) }),
};
require('node:readline')
  .createInterface({ input: process.stdin })
  .on('line', (line) => {
    const { src, dest, body } = JSON.parse(line);
    const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...answers[body.type](body) };
    console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
  });
