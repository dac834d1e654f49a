import { io } from 'socket.io-client';
import { askAll } from '../work.js';

const socket = io('http://server', { reconnectionDelay: 100 });
await askAll((n) => socket.timeout(400).emitWithAck('square', n));
