import Reconnecting from 'reconnecting-websocket';
import sharedb from 'sharedb/lib/client/index.js';

export default async function open(host) {
  const options = { maxEnqueuedMessages: 0 };
  const connection = new sharedb.Connection(new Reconnecting(`ws://${host}:8080`, [], options));
  const doc = connection.get('notes', 'list');
  await new Promise((done) => doc.subscribe(done));
  const pathOf = (element) => ['items', doc.data.items.indexOf(element)];
  return {
    add: ({ element }) => doc.submitOp([{ p: ['items', 0], li: element }]),
    remove: ({ element }) => doc.submitOp([{ p: pathOf(element), ld: element }]),
    read: () => doc.data.items,
    saved: () => new Promise((done) => doc.whenNothingPending(done)),
    close: () => connection.close(),
  };
}
