import Reconnecting from 'reconnecting-websocket';
import { createMergeableStore } from 'tinybase';
import { createWsSynchronizer } from 'tinybase/synchronizers/synchronizer-ws-client';

export default async function open(host) {
  const store = createMergeableStore();
  const socket = new Reconnecting(`ws://${host}:8080/notes`);
  const synchronizer = await createWsSynchronizer(store, socket);
  await synchronizer.startSync();
  socket.addEventListener('open', () => synchronizer.load().then(() => synchronizer.save()));
  return {
    add: ({ element }) => store.setRow('notes', element, { isDone: false }),
    remove: ({ element }) => store.delRow('notes', element),
    read: () => store.getRowIds('notes'),
    close: () => synchronizer.destroy(),
  };
}
