import { setTimeout as sleep } from 'node:timers/promises';
import { HocuspocusProvider } from '@hocuspocus/provider';

export default function open(host) {
  const url = `ws://${host}:8080`;
  const provider = new HocuspocusProvider({ url, name: 'notes' });
  const list = provider.document.getArray('list');
  return {
    add: ({ element }) => list.push([element]),
    remove: ({ element }) => list.delete(list.toArray().indexOf(element)),
    read: () => list.toArray(),
    async saved() {
      while (provider.hasUnsyncedChanges) await sleep(20);
    },
    close: () => provider.destroy(),
  };
}
