// Given: JSON over UDP. An address is `host` or `host:port`.
import { createSocket } from 'node:dgram';
import { hostname } from 'node:os';

export const self = process.env['ADDRESS'] ?? hostname();
export const servers = (process.env['SERVERS'] ?? self).split(',');

const socket = createSocket('udp4');
const hostOf = (address: string) => address.split(':')[0];
const portOf = (address: string) => Number(address.split(':')[1] ?? 7000);

export function send(to: string, body: object): void {
  // With a callback, a failure to send is one more lost message.
  socket.send(JSON.stringify({ ...body, from: self }), portOf(to), hostOf(to), () => {});
}

export function listen(receive: (from: string, body: unknown) => void): void {
  socket.on('message', (bytes) => {
    const { from, ...body } = JSON.parse(String(bytes)) as { from: string };
    receive(from, body);
  });
  socket.bind(portOf(self));
}
