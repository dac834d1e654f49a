/**
 * Forks runs of programs for the served page. That runs their code, so a request needs the secret
 * that only the page has, and it can name only the scenario of a served trace.
 */
import { randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { packageVersion } from '../../support/package/index.ts';
import { catalogue, catalogueFor, withKnownSecrets } from '../../load/registry/index.ts';
import { traceWithoutSecrets } from '../../pipeline/index.ts';
import { PROGRAMS } from '../../scenario/index.ts';
import { traceEncoder, unpack, type TraceHeader } from '../../trace/index.ts';
import {
  answer,
  openStore,
  type ForkRequest,
  type WorkerAnswer,
} from '../../report/viewer/index.ts';
import { authorizeCode, readTraceBytes } from '../input/index.ts';
import { UsageError, type Session } from '../terminal/index.ts';
import type { ViewFlags } from './flags.ts';

export interface Forks {
  readonly token: string;
  answer(request: IncomingMessage, response: ServerResponse): Promise<void>;
}

/** Null if no trace has programs, or if their code may not run. No code runs before a fork. */
export async function forksOf(
  paths: readonly string[],
  headers: readonly TraceHeader[],
  flags: ViewFlags,
  session: Session,
): Promise<Forks | null> {
  const programs = headers.filter(({ protocol }) => protocol === PROGRAMS);
  if (programs.length === 0) return null;
  const silent = { ...session, io: { ...session.io, note() {} } };
  try {
    for (const header of programs) await authorizeCode({ header, footer: null }, flags, silent);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    session.io.note(`the page cannot fork this run: ${error.message}\n`);
    return null;
  }
  const token = randomUUID();
  return {
    token,
    async answer(request, response) {
      const { origin, host, 'x-schism-token': given } = request.headers;
      if (given !== token || (origin !== undefined && origin !== `http://${host}`)) {
        response.writeHead(403).end();
        return;
      }
      const result = await fork(request).catch((error: unknown): WorkerAnswer => {
        return { type: 'failed', problem: error instanceof Error ? error.message : String(error) };
      });
      response.writeHead(200, { 'content-type': 'application/octet-stream' });
      response.end(traceEncoder().encode(result));
    },
  };

  async function fork(request: IncomingMessage): Promise<WorkerAnswer> {
    const asked = unpack(await buffer(request)) as ForkRequest;
    // The files are read again, because the page follows their changes.
    const served = paths.map((path) => openStore(readTraceBytes(path, session)).store?.header);
    const header = served.find((one) => {
      return one?.scenario.text === asked.header.scenario.text && one.seed === asked.header.seed;
    });
    if (header === undefined) throw new Error('this run is not one that schism view serves');
    await authorizeCode({ header, footer: null }, flags, session);
    const text = withKnownSecrets(header.scenario.text);
    const known = await catalogueFor(text, header.scenario.file, catalogue);
    const whole = { ...header, scenario: { ...header.scenario, text } };
    const forked = answer({ ...asked, type: 'fork', header: whole }, packageVersion(), known);
    return 'bytes' in forked ? { ...forked, bytes: traceWithoutSecrets(forked.bytes) } : forked;
  }
}
