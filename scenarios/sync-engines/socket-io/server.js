import { Server } from 'socket.io';

const INTERVAL_MS = 200;

const server = new Server(Number(process.env.PORT ?? 8080), { connectionStateRecovery: {} });
let count = 0;
setInterval(() => server.emit('number', ++count), INTERVAL_MS);
