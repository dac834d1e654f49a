// Prints the same on a real machine and in the simulation.
import { execFileSync, fork } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import sharp from 'sharp';

if (!isMainThread) parentPort.postMessage('from a thread');
else if (process.send) process.send('from a child', () => process.disconnect());
else {
  console.log(...(await once(new Worker(import.meta.filename), 'message')));
  console.log((await once(fork(import.meta.filename), 'message'))[0]);
  console.log(execFileSync('sh', ['-c', 'echo from a shell | tr a-z A-Z']).toString().trim());
  const create = { width: 64, height: 48, channels: 3, background: 'teal' };
  const picture = await sharp({ create }).resize(16).blur(2).png().toBuffer();
  console.log(createHash('sha256').update(picture).digest('hex'));
}
