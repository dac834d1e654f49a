/** Measures how long a broker keeps a silent client whose keep-alive is 4 s. */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { generate } from 'mqtt-packet';
import { msOf, open, show } from './tools.ts';

await sleep(500);
const socket = await open(1883);
socket.write(generate({ cmd: 'connect', clientId: 'silent', keepalive: 4 }));
show('keep-alive', await msOf(once(socket, 'close')));
