/** Runs small `pg` programs against `postgres()`. */
import { createRequire } from 'node:module';
import { findInstallation } from '../../../sim/programs/stand-ins/postgres/host/installation.ts';
import { runPrograms, type Told } from '../../programs/run-programs.ts';

const installation = findInstallation(process.env['SCHISM_POSTGRES']);
export const hasServer = typeof installation !== 'string';
if (typeof installation === 'string') {
  console.warn(`Skipped, because ${installation}: apt-get install postgresql gcc`);
}

/** `ask(sql)` returns the values of the last result as text, or the error code. */
export const prelude = `
  import pg from ${JSON.stringify(createRequire(import.meta.url).resolve('pg'))};
  import { setTimeout as sleep } from 'node:timers/promises';
  const { log } = console;
  async function connect(more = {}) {
    const types = { getTypeParser: () => String };
    const client = new pg.Client({ host: 'db', user: 'app', types, ...more });
    await client.on('error', () => {}).connect();
    const ask = (text, values) => client.query({ text, values, rowMode: 'array' }).then(
      (results) => [results].flat().at(-1).rows.join(' '),
      (error) => error.code ?? error.message,
    );
    return Object.assign(ask, { client });
  }
  async function timed(work) {
    const began = performance.now();
    return await work + ' after ' + Math.round((performance.now() - began) / 200) / 5 + ' s';
  }`;

/** Runs the program `app` against the server `db`. `said` has what `app` printed. */
export async function runClient(
  text: string,
  options: object,
  { programs = {}, ...rest }: { programs?: object; [key: string]: unknown } = {},
  seed = '1',
): Promise<Told> {
  const all = { db: { run: 'postgres', options }, app: { run: './app.ts' }, ...programs };
  const scenario = { programs: all, duration: '30s', ...rest };
  const told = await runPrograms({ app: prelude + text }, scenario, seed);
  const said = told.said.flatMap((line) => /^app[-\d]*: (.*)/s.exec(line)?.[1] ?? []);
  return { ...told, said };
}
