/** action.yml, as docs/ci.md uses it, against a stand-in of GitHub's interface on loopback. */
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { Journey } from './journey.ts';
import { blocks, checkout } from './project.ts';

interface Action {
  readonly inputs: Record<string, { readonly default: string }>;
  readonly runs: {
    steps: [{ run: string; env: Record<string, string> }, { with: { path: string } }];
  };
}

/** More than a page of them, and each imitates ours. */
const OTHERS = 120;
const comments = Array.from({ length: OTHERS }, (_, id) => ({
  id,
  body: '<!-- schism: schism -->',
  user: { type: 'User' },
}));

function answer(method: string, { pathname, searchParams }: URL, sent: string): [number, unknown] {
  const route = `${method} ${pathname.replace('/repos/some/project/issues/', '')}`;
  const [page, size] = [Number(searchParams.get('page')), Number(searchParams.get('per_page'))];
  if (route === 'GET 7/comments') return [200, comments.slice((page - 1) * size, page * size)];
  const { body } = JSON.parse(sent) as { body: string };
  if (body.length > 65_536) return [422, {}];
  const id =
    route === 'POST 7/comments' ? comments.length : Number(route.replace('PATCH comments/', ''));
  if (Number.isNaN(id)) return [404, {}];
  comments[id] = { id, body, user: { type: 'Bot' } };
  return [method === 'POST' ? 201 : 200, comments[id]];
}

const host = createServer((request, response) => {
  const { method = '', url = '', headers } = request;
  const isAllowed = method === 'GET' || headers.authorization === 'Bearer may-write';
  void textOf(request).then((sent) => {
    const [status, value] = isAllowed ? answer(method, new URL(url, address()), sent) : [403, {}];
    response.writeHead(status).end(JSON.stringify(value));
  });
});
const address = () => `http://127.0.0.1:${(host.address() as AddressInfo).port}`;
const own = () => comments.slice(OTHERS).map(({ body }) => body);

const project = new Journey();
beforeAll(async () => {
  await once(host.listen(0, '127.0.0.1'), 'listening');
  await project.installSchism();
  await project.run('npx --no schism init --no-ci');
  project.write('event.json', '{ "pull_request": { "number": 7 } }');
  const text = project.read('scenarios/leader-crash.yaml').replace('#mutants', 'mutants');
  project.write('bad/a $b.YML', text.replace(/^name:.*/m, `name: "\`\`\` @everyone <b>"`));
  project.write('bad/unusable.yaml', 'name: nothing else');
});
afterAll(() => void host.close());

/** Does what a runner does with the first step; returns its log, and the folder to upload. */
async function job(code: number, more: Record<string, string> = {}) {
  const given: Record<string, string> = { command: 'run', ...more };
  const [path = ''] = /(?<=uses: )\.\/.*/.exec(blocks('docs/ci.md', 'yaml')[0] ?? '') ?? [];
  const { inputs, runs } = parse(project.read(`${path}/action.yml`)) as Action;
  const [step, upload] = runs.steps;
  const filled = (text: string) =>
    text
      .replace(
        /\$\{\{ inputs\.([\w-]+) }}/,
        (_all, name: string) => given[name] ?? inputs[name]?.default ?? '',
      )
      .replace(/\$\{\{ github.token }}/, 'may-write');
  for (const file of ['summary.md', 'outputs']) project.write(file, '');
  const log = await project.run(step.run, code, {
    ...Object.fromEntries(Object.entries(step.env).map(([name, text]) => [name, filled(text)])),
    GITHUB_ACTIONS: 'true',
    GITHUB_ACTION_PATH: join(project.folder, path),
    GITHUB_API_URL: address(),
    GITHUB_REPOSITORY: 'some/project',
    GITHUB_EVENT_PATH: 'event.json',
    GITHUB_OUTPUT: 'outputs',
    GITHUB_STEP_SUMMARY: 'summary.md',
  });
  const [output = ''] = /(?<=steps\.run\.outputs\.)\w+/.exec(upload.with.path) ?? [];
  const outputs = new URLSearchParams(project.read('outputs').trim().replaceAll('\n', '&'));
  return { log, artefact: outputs.get(output) ?? '' };
}

test('scenarios that pass begin no comment', async () => {
  const { log } = await job(0, { command: '', runs: '50' });
  expect(log).toMatch(/no violation in 5\d runs/);
  expect(project.read('summary.md')).toContain('1 of 1 scenarios passed');
  expect(own()).toEqual([]);
});

test('without the right to comment, the job fails and its summary has the story', async () => {
  const { log } = await job(1, { scenarios: 'bad', token: 'of-a-fork' });
  expect(log).toMatch(/^::warning::.*pull-requests: write/m);
  expect(project.read('summary.md')).toContain('✗ raft');
});

test('a failure is told in a comment, and its trace is the artefact', async () => {
  const { artefact } = await job(1, { scenarios: 'scenarios\nbad\n' });
  const [body = ''] = own();
  expect(body).toMatch(/2 of 3 scenarios did not pass[^]*✗ raft[^]*missing key/);
  expect(body).toContain('\n    ``` @everyone <b>\n');
  const kept = readdirSync(join(project.folder, artefact), { recursive: true, encoding: 'utf8' });
  expect(kept.toSorted()).toEqual([
    '2',
    join('2', '.gitignore'),
    join('2', 'a-b-1.html'),
    join('2', 'a-b-1.md'),
    join('2', 'a-b-1.msgpack'),
  ]);
  const [replay = ''] = /npx --no schism replay .*/.exec(body) ?? [];
  expect(await project.run(replay, 1)).toContain('raft/log-matching');
});

test('a later success rewrites that comment', async () => {
  await job(0);
  expect(own()).toEqual([expect.stringContaining('1 of 1 scenarios passed')]);
});

test('a job that finds no scenario fails', async () => {
  expect((await job(2, { scenarios: 'out' })).log).toContain('no scenario found');
});

test('the workflow that init writes finds a bug that a single run passes', async () => {
  await project.run('npx --no schism init --protocol');
  const { jobs } = parse(project.read('.github/workflows/scenarios.yml'));
  const step = jobs.scenarios.steps.at(-1);
  expect(step.uses).toBe('./node_modules/schism');
  const inputs = { command: '', ...step.with };
  await job(0, { ...inputs, runs: '100' });
  expect(project.read('summary.md')).toMatch(
    /^### schism: 2 of 2 scenarios passed\n\n.*: 1\d\d runs, /,
  );

  project.write('hidden.yaml', checkout.read('scenarios/raft/hidden-error.yaml'));
  await job(0, { scenarios: 'hidden.yaml' });
  const folders = { regressions: 'kept', junit: 'reports' };
  const { artefact } = await job(1, { ...inputs, ...folders, scenarios: 'hidden.yaml' });
  expect(project.read('summary.md')).toContain('✗ raft/leader-completeness');
  expect(project.read('reports/hidden.xml')).toContain('<failure');
  expect(readdirSync(join(project.folder, artefact, 'regressions/hidden'))).toHaveLength(1);
});

test('a pass shows its warnings, and is inconclusive with strict', async () => {
  project.write(
    'flag.cjs',
    `const { observe } = require('schism/observe');
    setInterval(() => observe(process.env.BAD ? { bad: true } : { up: true }), 500);`,
  );
  project.write('rules.mjs', 'export const always = { good: ({ app }) => !app[0]?.bad };');
  project.write('5%.yaml', 'programs: { app: { run: ./flag.cjs } }\nalways: ./rules.mjs\nseed: 1');
  const { log } = await job(0, { scenarios: '5%.yaml' });
  expect(log).toMatch(/^::warning::5%25\.yaml: rules read app\.bad/m);
  expect(project.read('summary.md')).toContain('\n    5%.yaml: rules read app.bad');
  await job(3, { scenarios: '5%.yaml', strict: 'true' });
});

test('all invalid inputs are named at once', async () => {
  const { log } = await job(2, { command: 'fuzz', strict: 'yes' });
  expect(log).toMatch(/"command" must be run or search\n.*"strict" must be true or false/);
});
