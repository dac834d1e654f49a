/** A server hands out ticket numbers from a counter in a file. */
import { writeFileSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { observe } from 'schism/observe';
import { call, every, serve, start } from '../kit.ts';
import { fixed } from '../switch.ts';

async function nextNumber(): Promise<number> {
  const number = Number(await readFile('counter', 'utf8')) + 1;
  await writeFile('counter', String(number));
  return number;
}

start({
  server() {
    writeFileSync('counter', '0');
    let queue = Promise.resolve(0);
    serve({ ticket: () => (fixed() ? (queue = queue.then(nextNumber)) : nextNumber()) });
  },
  client() {
    const numbers: number[] = [];
    return every(500, async () => {
      numbers.push(await call<number>('server/ticket'));
      observe({ numbers: [...numbers] });
    });
  },
});
