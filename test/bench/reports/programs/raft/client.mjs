// A client that sends commands to the Raft servers.
import { connect } from './transports.mjs';

const servers = process.env.SERVERS.split(',');
const send = connect(() => {});
let count = 0;

setInterval(() => {
  const to = servers[Math.floor(Math.random() * servers.length)];
  send(to, { type: 'Command', command: `set x ${++count}` });
}, 90);
