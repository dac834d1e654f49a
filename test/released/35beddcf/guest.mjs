// Keeps one connection, and opens another when that closes.
import { connect } from 'node:net';

function enter() {
  const socket = connect(7000, 'room');
  socket.on('error', () => {}).on('close', () => setTimeout(enter, 200));
  socket.resume();
}
setTimeout(enter, 100);
