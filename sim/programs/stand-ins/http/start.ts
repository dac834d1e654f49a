/**
 * Serves requests from a table of routes. A request that matches no route is reported as misuse.
 */
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { misused } from '../misuse.ts';
import { serveHttp } from '../ports.ts';
import type { HttpSettings } from './options.ts';
import { noteRequest } from './received.ts';

type Route = HttpSettings['routes'][number];
type Answer = Route['answers'][number];

export function start({ routes, ...ports }: HttpSettings): Server[] {
  const tables = routes.map((route) => ({ fits: matcher(route), next: inTurn(route.answers) }));
  let count = 0;
  return serveHttp(ports, (request, response) => {
    const answer = tables.find(({ fits }) => fits(request))?.next() ?? refuse(request);
    noteRequest(count++, request, answer.status);
    if (answer.delay_ms === 0) send(response, answer);
    else setTimeout(() => send(response, answer), answer.delay_ms);
  });
}

/** Returns a function that tests whether a request matches the route. */
function matcher({ method, host, path }: Route): (request: IncomingMessage) => boolean {
  const isOpen = path.endsWith('*');
  const parts = (isOpen ? path.slice(0, -1) : path)
    .split('/')
    .map((part) => (part.startsWith(':') ? '[^/]+' : RegExp.escape(part)));
  const expression = new RegExp(`^${parts.join('/')}${isOpen ? '' : '$'}`);
  return (request) =>
    (method === '*' || method === request.method) &&
    (host === undefined || host.toLowerCase() === request.headers.host?.replace(/:\d+$/, '')) &&
    expression.test((request.url ?? '').replace(/\?.*$/, ''));
}

/** Returns the answers one after another, and then repeats the last one. */
function inTurn(answers: readonly Answer[]): () => Answer {
  let index = 0;
  return () => {
    const answer = answers[Math.min(index, answers.length - 1)];
    index += 1;
    if (answer === undefined) throw new Error('a route without an answer');
    return answer;
  };
}

function send(response: ServerResponse, { status, headers, body }: Answer): void {
  const isText = typeof body === 'string';
  const type = isText ? 'text/plain; charset=utf-8' : 'application/json';
  response.writeHead(status, { 'content-type': type, ...lowerCase(headers) });
  response.end(isText ? body : JSON.stringify(body));
}

const lowerCase = (headers: Readonly<Record<string, string>>) =>
  Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));

function refuse({ method, url }: IncomingMessage): Answer {
  const sentence = `${method} ${url} matches no route of this service`;
  misused(sentence);
  return { status: 501, headers: {}, body: sentence, delay_ms: 0 };
}
