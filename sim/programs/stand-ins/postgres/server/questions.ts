/** Runs the test's own queries on a real Postgres server, using separate connections. */
import type { Output, Step } from '../../../node/bridge.ts';
import { parametersOf, startupMessage } from '../greeting.ts';
import { decode } from '../messages.ts';
import { answerQuestions } from '../../questions.ts';
import type { Database } from './database.ts';

export interface Login {
  readonly user: string;
  readonly database: string;
}

/** Returns the function that receives the outputs of these connections. */
export function answerTest(
  database: Database,
  login: Login,
  nextId: () => number,
): (output: Output) => void {
  let onOutput: (output: Output) => void = () => {};
  const exchange = (kind: 'open' | 'bytes', id: number, bytes: Buffer) =>
    new Promise<string>((resolve) => {
      let reply = '';
      onOutput = (output) => {
        if (output.connection !== id || output.kind === 'blocked') return;
        if (output.kind === 'data') reply += output.bytes;
        const last = decode(Buffer.from(reply, 'latin1')).messages.at(-1);
        if (output.kind !== 'data' || last?.type === 'Z') resolve(reply);
      };
      database.take(kind, id, bytes);
    });
  const connections = new Map<string, number>();
  answerQuestions({
    keep: () => database.steps,
    async query(request: string, named: string) {
      let id = connections.get(named);
      if (id === undefined) {
        const parameters = { ...login, database: named || lastOpened(database.steps, login) };
        id = nextId();
        const reply = await exchange('open', id, startupMessage(Object.entries(parameters)));
        if (!reply.endsWith('Z\0\0\0\x05I')) return reply;
        connections.set(named, id);
      }
      return exchange('bytes', id, Buffer.from(request, 'latin1'));
    },
  });
  return (output) => onOutput(output);
}

function lastOpened(steps: readonly string[], login: Login): string {
  const opens = steps.filter((step) => step.startsWith('["open"'));
  const names = opens.map((step) => {
    const given = parametersOf(Buffer.from((JSON.parse(step) as Step)[5], 'latin1'));
    return given.get('database') || given.get('user');
  });
  // Tools connect to `postgres` to create the database that the service uses.
  return (
    names.findLast((name) => name !== undefined && name !== 'postgres') ??
    names.at(-1) ??
    login.database
  );
}
