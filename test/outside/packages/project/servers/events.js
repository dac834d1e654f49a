import { createServer } from 'node:http';
import { interval, map, takeWhile } from 'rxjs';
import { square } from '../work.js';

createServer((request, response) => {
  const first = Number(request.headers['last-event-id'] ?? 0) + 1;
  response.writeHead(200, { 'content-type': 'text/event-stream' }).write('retry: 100\n\n');
  const sending = interval(250)
    .pipe(
      map((i) => first + i),
      takeWhile((n) => n <= 20),
    )
    .subscribe((n) => response.write(`id: ${n}\ndata: ${JSON.stringify(square(n))}\n\n`));
  response.on('close', () => sending.unsubscribe());
}).listen(80);
