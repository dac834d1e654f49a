/** A replicated log whose leader is always n1. A table of clients lets it run each request once. */
import { NoEffect } from 'schism';

export default function createNode({ id, nodes, peers, send, disk }) {
  let log = disk.read() ?? [];
  let applied = 0;
  let waiting = [];
  const data = {};
  const table = {};
  const stored = Object.fromEntries(peers.map((peer) => [peer, 0]));
  const isDone = ({ client, sequence }) => table[client]?.sequence >= sequence;
  const replicate = () => peers.forEach((peer) => send(peer, { type: 'log', log, applied }));

  function execute(upTo) {
    while (applied < upTo) {
      const request = log[applied++];
      if (isDone(request)) continue;
      const { type, key, value, by } = request.command;
      if (type === 'put') data[key] = value;
      if (type === 'add') data[key] = (data[key] ?? 0) + by;
      table[request.client] = {
        sequence: request.sequence,
        result: type === 'put' ? null : (data[key] ?? null),
      };
      answer();
    }
  }

  function answer() {
    for (const { client, sequence, resolve } of waiting)
      if (table[client]?.sequence === sequence) resolve(table[client].result);
    waiting = waiting.filter((one) => !isDone(one));
  }

  if (id === 'n1') setInterval(replicate, 200);
  return {
    deduplicates: true,
    receive(from, message) {
      if (message.type === 'stored') {
        stored[from] = Math.max(stored[from], message.length);
        return execute(
          [log.length, ...Object.values(stored)].sort((a, b) => b - a)[nodes.length >> 1],
        );
      }
      if (message.log.length > log.length) disk.writeSync((log = message.log));
      execute(message.applied);
      send(from, { type: 'stored', length: log.length });
    },
    submit(command, { client, sequence }) {
      if (id !== 'n1') throw new NoEffect();
      const result = new Promise((resolve) => waiting.push({ client, sequence, resolve }));
      if (isDone({ client, sequence })) answer();
      else {
        log.push({ client, sequence, command });
        disk.writeSync(log);
        replicate();
      }
      return result;
    },
    observe: () => ({
      role: id === 'n1' ? 'leader' : 'follower',
      decisions: new Map(log.slice(0, applied).map((request, i) => [i + 1, request])),
      lastApplied: applied,
      appliedData: data,
    }),
  };
}
