import { io } from 'socket.io-client';

/** Collects the numbers of one session. A session that was not recovered starts a new list. */
export default function open(host) {
  const socket = io(`http://${host}:8080`);
  const numbers = [];
  socket.on('connect', () => {
    if (!socket.recovered) numbers.length = 0;
  });
  socket.on('number', (number) => numbers.push(number));
  return {
    socket,
    repeated: () => numbers.filter((number, index) => numbers.indexOf(number) < index),
  };
}
