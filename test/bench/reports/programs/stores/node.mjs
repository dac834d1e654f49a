// A store as a node of Maelstrom.
import { createInterface } from 'node:readline';
// oxlint-disable-next-line import/no-unassigned-import -- It sets the environment.
import './arguments.mjs';
import { Store } from './store.mjs';

const TIMEOUT_MS = 300;
let store;

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  const send = (to, message) => console.log(JSON.stringify({ src: dest, dest: to, body: message }));
  let isAnswered = false;
  const reply = (fields) => {
    if (!isAnswered) send(src, { type: `${body.type}_ok`, ...fields, in_reply_to: body.msg_id });
    isAnswered = true;
  };
  if (body.type === 'init') {
    const peers = body.node_ids.filter((id) => id !== dest);
    store = new Store(dest, peers, send);
    reply({});
  } else if (src.startsWith('c')) {
    const timer = setTimeout(() => reply({ type: 'error', code: 13 }), TIMEOUT_MS);
    store.request({ key: body.key, value: body.value }, (value) => {
      clearTimeout(timer);
      if (body.type === 'write') reply({});
      else reply(value === null ? { type: 'error', code: 20 } : { value });
    });
  } else {
    console.error(`handling ${body.type}`);
    store?.receive(src, body);
  }
});
