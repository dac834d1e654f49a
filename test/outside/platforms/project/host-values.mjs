// Observes what differs between hosts in a real Node, so that a replay compares it.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { getSystemErrorName } from 'node:util';
import { gzipSync } from 'node:zlib';
import { observe } from 'schism/observe';

// Arm differs from x64 in only a few results per thousand.
const SAMPLES = 2000;
const FUNCTIONS = ['sin', 'cos', 'tan', 'exp', 'log', 'tanh', 'pow', 'atan2'];

/** A sum would round a wrong last bit away. */
function checksumOf(name) {
  const draw = () => Math[name](10 * Math.random(), 10 * Math.random());
  const results = Float64Array.from({ length: SAMPLES }, draw);
  return new Int32Array(results.buffer).reduce((sum, word) => (Math.imul(sum, 31) + word) | 0);
}

setTimeout(() => {
  fs.mkdirSync(path.join('/data', 'outbox'));
  fs.writeFileSync(pathToFileURL('/data/outbox/a letter'), `first${os.EOL}`);
  observe({
    system: [process.platform, process.arch, os.type(), os.devNull],
    paths: [path.resolve('a', 'b'), path.delimiter, fileURLToPath(import.meta.url)],
    files: fs.readdirSync('/data', { recursive: true }),
    letter: fs.readFileSync('/data/outbox/a letter', 'utf8'),
    exists: ['package.json', 'PACKAGE.json'].map((name) => fs.existsSync(name)),
    flags: [fs.constants.O_CREAT, fs.constants.O_DIRECTORY],
    numbers: [os.constants.signals.SIGUSR2, os.constants.errno.ECONNRESET],
    error: getSystemErrorName(-2),
    gzipHeader: gzipSync('text').toString('hex', 0, 10),
    powers: Array.from({ length: 100 }, () => 1.6 ** (10 * Math.random())),
    math: Object.fromEntries(FUNCTIONS.map((name) => [name, checksumOf(name)])),
  });
}, 100);
setInterval(() => {}, 1000);
