/** An HTTP service that gives out numbers, and shows those that it has confirmed. */
import { createServer } from 'node:http';
import { observe } from 'schism/observe';

export function serveNumbers(book: () => Promise<number>): void {
  const booked: number[] = [];
  createServer(async (_request, response) => {
    const number = await book().catch(() => null);
    if (number !== null) booked.push(number);
    observe({ booked });
    response.writeHead(number === null ? 503 : 201).end(String(number));
  }).listen(3000);
}
