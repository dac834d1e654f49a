/** Masking changes what is shown, and nothing that is sent. */
import { join } from 'node:path';
import * as fc from 'fast-check';
import { simulate } from 'schism';
import { expect, test } from 'vitest';
import { jsonOf } from '../../sim/cli/try/command.ts';
import { readDotenv } from '../../sim/programs/compose/index.ts';
import { maskSecrets, rememberSecrets, secretsAmong } from '../../sim/support/io/index.ts';
import { junitText } from '../../sim/report/index.ts';
import { reason } from '../../sim/reasons/index.ts';
import { SimulationError } from '../../sim/frontends/simulate/index.ts';
import { withSecretValues } from '../../sim/frontends/simulate/secrets.ts';
import { ClientVariables } from '../../sim/frontends/try/client-variables.ts';
import { clientOf } from '../../sim/frontends/try/client-text.ts';
import type { HttpRequest } from '../../sim/frontends/try/openapi.ts';
import { reachedBy } from '../../sim/frontends/try/reached.ts';
import { parseRequest } from '../../sim/frontends/try/requests.ts';
import { maskedValue } from '../../sim/support/io/secrets.ts';
import { project, useProjects } from '../compose/project.ts';
import { planOf, sentBy } from './sent.ts';
import { slow } from '../helpers/slow.ts';

useProjects();

function withEnv(text: string): string {
  const folder = project({ '.env': text });
  rememberSecrets(secretsAmong(Object.entries(readDotenv(join(folder, '.env')))));
  return folder;
}

/** What the client of a written test sends, after `simulate` has given it its variables. */
async function sentIn(folder: string, source: string, { references }: ClientVariables) {
  const options = await withSecretValues({ programs: { client: { env: references } } }, folder);
  return sentBy(source, { process: (options as { programs: { client: object } }).programs.client });
}

/** A reason keeps what a service said both in its message and in its data. */
function reportWith(text: string) {
  const reasons = [reason('login-failed', { attempt: text }, { login: false })];
  const reached = reachedBy([{ operation: text, status: 401, source: 'url' }], [text]);
  return { verdict: { outcome: 'inconclusive', reasons }, reached, findings: [] } as never;
}

const MARK = 'Zq7Xw';
const tail = fc.string({ unit: fc.constantFrom(...Array.from('aB3 "$&+/=%é€{')), maxLength: 150 });
const secrets = fc.tuple(fc.nat(), tail).map(([n, text]) => `${MARK}${n}-key-${text}end`);

slow('a drawn secret is sent as it is, and is in no text that is shown', () => {
  const holds = async (secret: string, cut: number) => {
    const folder = withEnv(`API_KEY='${secret}'\n`);
    const typed = secret.replaceAll(' ', '%20');
    const query = `a=${encodeURIComponent(secret)}&${String(new URLSearchParams({ b: secret }))}`;
    const plain = typed === secret ? `&c=${secret}` : '';
    const line = `POST /a?${query}${plain} ${JSON.stringify({ secret })}`;
    const { path, body } = parseRequest(line) as HttpRequest;
    const request = { method: 'POST', path, body: body ?? '', headers: { key: secret } };
    const variables = new ClientVariables();
    const source = clientOf(planOf(request), folder, variables);
    expect(variables.lacking).toEqual({});
    expect(await sentIn(folder, source, variables)).toEqual([path, body, request.headers]);
    const packet = Buffer.from(`${path} ${body} ${secret}`).toString('latin1');
    const printed = [secret, path, packet, `${secret.slice(0, cut)})`, `${secret.slice(0, 6)}…`];
    const outputs = printed.flatMap((text) => [
      maskSecrets(text),
      new SimulationError(text).message,
      maskedValue({ said: [text] }).said[0],
      junitText([{ file: 'a', name: text, seconds: 0, kind: 'failure', lines: [text] }]),
      JSON.stringify(jsonOf(reportWith(text))),
    ]);
    expect([source, ...outputs].join('\n')).not.toContain(MARK);
  };
  const property = fc.asyncProperty(secrets, fc.integer({ min: 12, max: 200 }), holds);
  return fc.assert(property, { seed: 1, numRuns: 15 });
});

test('names that equal a value stay, and a secret without a file is only sent', async () => {
  const folder = withEnv('DB=bookings\n  # note\nURL=redis://:hunter2-2@cache');
  rememberSecrets(['tok-0123456789abcdef']);
  const path = '/bookings/tok-0123456789abcdef?bookings=bookings';
  const variables = new ClientVariables();
  const source = clientOf(planOf({ method: 'GET', path }), folder, variables);
  expect(source).toContain("`/bookings/${envSecret('TEST_SECRET_1')}?bookings=${envSecret('DB')}`");
  expect(Object.keys(variables.lacking)).toEqual(['TEST_SECRET_1']);
  await expect(sentIn(folder, source, variables)).rejects.toThrow('set TEST_SECRET_1 in .env');
  await expect(sentIn(project({}), source, variables)).rejects.toThrow(
    'set DB, TEST_SECRET_1 in .env',
  );
  const completed = project({ '.env': 'DB=bookings\nTEST_SECRET_1=tok-0123456789abcdef' });
  expect(await sentIn(completed, source, variables)).toEqual([path]);
  expect(maskSecrets('hunter2-2')).toBe('***');
});

test('a test that lacks a secret is refused before any run', async () => {
  const programs = { app: { run: 'redis', env: { KEY: '${secret:NO_SUCH_VARIABLE}' } } };
  const error: unknown = await simulate({ programs }).catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ problems: ['set NO_SUCH_VARIABLE in .env or in the environment'] });
});
