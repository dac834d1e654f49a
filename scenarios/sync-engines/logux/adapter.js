import { randomUUID } from 'node:crypto';
import { ClientNode, Reconnect, WsConnection } from '@logux/core';
import { createLog } from './log.js';

export default function open(host) {
  const log = createLog(randomUUID());
  const connection = new Reconnect(new WsConnection(`ws://${host}:8080`));
  const node = new ClientNode(log.nodeId, log, connection);
  node.catch(() => {});
  void connection.connect();
  return {
    add: ({ element }) => log.add({ type: 'add', element }),
    remove: ({ element }) => log.add({ type: 'remove', element }),
    async read() {
      const elements = { add: [], remove: [] };
      await log.each(({ type, element }) => void elements[type].push(element));
      return elements.add.filter((element) => !elements.remove.includes(element));
    },
    close: () => node.destroy(),
  };
}
