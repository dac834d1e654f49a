// Counts the greetings that it receives.
import { createServer } from 'node:net';
import { observe } from 'schism/observe';

let greetings = 0;
observe({ greetings });
createServer((socket) => {
  socket.on('error', () => {}).once('data', () => observe({ greetings: ++greetings }));
}).listen(7000);
