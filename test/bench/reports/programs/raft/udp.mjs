// Messages as datagrams.
import { createSocket } from 'node:dgram';

export function connect(receive) {
  const socket = createSocket('udp4').bind(7000);
  const send = (to, message) => socket.send(JSON.stringify(message), 7000, to, () => {});
  socket.on('message', (bytes) => {
    const message = JSON.parse(bytes.toString());
    const reply = receive(message);
    if (reply) send(message.from, reply);
  });
  return send;
}
