/** A stand-in says what is wrong with its options. */
import { expect, test } from 'vitest';
import * as services from '../../../sim/programs/stand-ins/index.ts';
import { runPrograms } from '../run-programs.ts';

const { standIns, http, ...others } = services;

test.each(Object.entries(others))('%s names an unknown option', (name, configure) => {
  const message = new RegExp(`^options of ${name}:.*colour: unknown key "colour"`, 's');
  expect(() => configure({ colour: 1 } as never)).toThrow(message);
});

test('a call and a scenario list all problems with their places', async () => {
  const routes = [{ path: '/a', status: 99, methd: 'GET' }];
  const message = /routes.0.status: expected at least 200, found 99\s+routes.0.methd: .*"?method/;
  expect(() => http(routes)).toThrow(message);
  const programs = { api: { run: 'http', options: { routes } } };
  await expect(runPrograms({}, { programs })).rejects.toThrow(message);
});

test('Postgres takes settings of commits, of the planner and of an application', () => {
  const settings = { commit_delay: 1000, random_page_cost: 1.1, 'app.tenant': 'a' };
  expect(standIns.postgres.parse({ settings })).toMatchObject({ settings });
});

test.each([
  ['fsync', 'set synchronous_commit to off'],
  ['archive_command', 'files or commands of your machine'],
  ['shared_buffers', 'each run copies it'],
  ['checkpoint_timeout', 'background work'],
  ['TimeZone', 'lower case'],
  ['comit_delay', 'check its spelling'],
])('Postgres says why it refuses %s', (name, why) => {
  expect(() => others.postgres({ settings: { [name]: 1 } })).toThrow(why);
});
