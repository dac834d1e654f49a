import { Repo } from '@automerge/automerge-repo';
import { WebSocketClientAdapter } from '@automerge/automerge-repo-network-websocket';

export default async function open(host) {
  const url = await (await fetch(`http://${host}:8080`)).text();
  const repo = new Repo({ network: [new WebSocketClientAdapter(`ws://${host}:8080`)] });
  const handle = await repo.find(url);
  return {
    add: ({ element }) => handle.change(({ items }) => items.push(element)),
    remove: ({ element }) => handle.change(({ items }) => items.splice(items.indexOf(element), 1)),
    read: () => handle.doc().items,
    close: () => repo.shutdown(),
  };
}
