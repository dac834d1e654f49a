/** Small services for the tests of phases. */
import { writeFileSync } from 'node:fs';
import { temporaryFolder } from '../../cli/harness.ts';

export function project(): (name: string, text: string) => string {
  const folder = temporaryFolder();
  return (name, text) => {
    writeFileSync(`${folder}/${name}`, text);
    return `${folder}/${name}`;
  };
}

/** A server that listens after `delayMs`, and answers with the status that `handler` returns. */
export const server = (delayMs: number, handler = '() => 200'): string => `
import { createServer } from 'node:http';
import { observe } from 'schism/observe';
const handle = ${handler};
const server = createServer((request, response) => {
  response.statusCode = handle(request, observe);
  response.end();
});
setTimeout(() => server.listen(3000), ${delayMs});`;

export const failureOf = (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => 'it passed',
    (error: Error) => error.message,
  );
