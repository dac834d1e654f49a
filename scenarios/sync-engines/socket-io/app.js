import { observe } from 'schism/observe';
import open from './adapter.js';

const { socket, repeated } = open('server');
socket.on('number', () => observe({ recovered: socket.recovered === true, repeated: repeated() }));
