// A program that needs what the simulated Node.js lacks.
import { Worker } from 'node:worker_threads';

setTimeout(() => new Worker('', { eval: true }), 100);
