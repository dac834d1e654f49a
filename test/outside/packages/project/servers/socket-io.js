import { Server } from 'socket.io';
import { square } from '../work.js';

new Server(80).on('connection', (socket) => socket.on('square', (n, reply) => reply(square(n))));
