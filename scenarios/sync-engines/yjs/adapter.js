import { WebsocketProvider } from 'y-websocket';
import { Doc } from 'yjs';

export default function open(host) {
  const doc = new Doc();
  const list = doc.getArray('list');
  const provider = new WebsocketProvider(`ws://${host}:8080`, 'notes', doc);
  return {
    add: ({ element }) => list.push([element]),
    remove: ({ element }) => list.delete(list.toArray().indexOf(element)),
    read: () => list.toArray(),
    close: () => provider.destroy(),
  };
}
