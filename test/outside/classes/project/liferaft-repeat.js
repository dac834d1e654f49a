// Without Schism: one repeated vote elects two of five liferaft servers. Exits with 1 if it does.
import { setImmediate as settle } from 'node:timers/promises';
import Raft from '@markwylde/liferaft';

const names = ['a', 'b', 'c', 'd', 'e'];
const voters = { a: ['c', 'd'], b: ['e'] };
const servers = {};

class Server extends Raft {
  write(packet) {
    if (packet.type !== 'vote' || !voters[packet.address].includes(this.address)) return;
    servers[this.address].emit('data', packet, (vote) => {
      servers[packet.address].emit('data', vote);
      if (this.address === 'e') servers[packet.address].emit('data', vote);
    });
  }
}

for (const name of names) {
  servers[name] = new Server(name, { 'election min': '1 hour', 'election max': '2 hours' });
  for (const peer of names) if (peer !== name) servers[name].join(peer);
}
await servers.a.promote();
await servers.b.promote();
await settle();
const leaders = names.filter((name) => servers[name].state === Raft.LEADER);
for (const name of leaders) console.log(`${name} leads term ${servers[name].term}`);
process.exit(leaders.length > 1 ? 1 : 0);
