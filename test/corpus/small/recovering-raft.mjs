/**
 * A Raft that recovers like a protocol that does not trust its disk. A restarted node takes no part
 * until a majority of all nodes, none of them recovering, has answered it. So it promises progress
 * only while a majority is neither down nor recovering.
 */
import { NoEffect } from 'schism';
import createRaft from './read-index-raft.mjs';

export default function createNode(host) {
  const { starts = 0, state = null } = host.disk.read() ?? {};
  const disk = {
    read: () => host.disk.read().state,
    writeSync: (next) => host.disk.writeSync({ starts: starts + 1, state: next }),
  };
  disk.writeSync(state);
  let recovering = starts > 0;
  const call = (to, message) =>
    recovering ? Promise.reject(new Error('recovering')) : host.call(to, message);
  const raft = createRaft({ ...host, disk, call });
  const helpers = new Set();

  function recover() {
    if (!recovering) return;
    for (const peer of host.peers) host.send(peer, { type: 'recover', starts });
    setTimeout(recover, 100);
  }

  function receive(from, message) {
    if (message.type === 'help')
      recovering &&= message.starts !== starts || helpers.add(from).size <= host.nodes.length / 2;
    else if (recovering) return null;
    else if (message.type === 'recover') host.send(from, { type: 'help', starts: message.starts });
    else return raft.receive(from, message);
  }

  function submit(command) {
    if (recovering) throw new NoEffect();
    return raft.submit(command);
  }

  recover();
  return { receive, submit, observe: () => ({ ...raft.observe(), recovering }) };
}
