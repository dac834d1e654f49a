// The work of every cluster: a client asks for twenty squares, each until it has the answer.
import { setTimeout as sleep } from 'node:timers/promises';

const born = Date.now() - Date.UTC(2026, 0, 1);

/** `born` tells the lives of a server apart. */
export const square = (n) => ({ square: n * n, born });

export const report = (n, { square, born }) =>
  console.log('answer', JSON.stringify({ n, square, born, at: performance.now() }));

export async function askAll(ask) {
  for (let n = 1; n <= 20; await sleep(200)) {
    try {
      report(n, await ask(n));
      n++;
    } catch (error) {
      console.log('failed', error?.stack);
    }
  }
}
