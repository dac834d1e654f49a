/** The variables that the quick tests expect are those of `docker compose config`. */
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { readCompose } from '../../sim/programs/compose/index.ts';
import { CASES } from '../compose/as-compose.ts';
import { project, useProjects } from '../compose/project.ts';

useProjects();

const compose = process.env['SCHISM_DOCKER_COMPOSE'] ?? '';
if (compose === '')
  console.log('NOTICE: SCHISM_DOCKER_COMPOSE names no docker-compose to compare with');

test.skipIf(compose === '').each(CASES)('%s', (_name, files, env) => {
  const cwd = project({ 'a.js': '', ...files });
  // `config` needs no daemon.
  const text = execFileSync(compose, ['config', '--format', 'json'], {
    cwd,
    env: { HOME: cwd },
    encoding: 'utf8',
  });
  const { a: real } = (JSON.parse(text) as { services: { a: Record<string, unknown> } }).services;
  const { a } = readCompose('compose.yaml', cwd).programs;
  expect(real).toMatchObject({
    command: a?.container?.command.value,
    working_dir: a?.container?.cwd,
  });
  expect([real['environment'], a?.env]).toEqual([env, env]);
});
