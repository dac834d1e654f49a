/**
 * Runs a Maelstrom service. It uses the same protocol as a node, and `init` selects the service.
 */
import { createInterface } from 'node:readline';
import { serviceNamed, type Body, type Service } from './services.ts';

export function start(): void {
  let service: Service | null = null;

  createInterface({ input: process.stdin }).on('line', (line) => {
    const { src, dest, body } = JSON.parse(line) as { src: string; dest: string; body: Body };
    const answer = service === null ? { type: 'init_ok' } : service(body, src);
    service ??= serviceNamed(dest, (bound) => Math.floor(Math.random() * bound));
    // Answering a reply could start an endless exchange of errors.
    if (body['in_reply_to'] !== undefined && body['msg_id'] === undefined) return;
    const reply = { ...answer, in_reply_to: body['msg_id'] };
    console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
  });
}
