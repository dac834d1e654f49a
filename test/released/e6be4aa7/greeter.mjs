// Sends its greeting again at each start.
import { connect } from 'node:net';

setTimeout(() => connect(7000, 'inbox').on('error', () => {}).end('hello\n'), 100);
setInterval(() => {}, 500);
