/**
 * `schism view` as a server: it listens only on loopback, and reloads pages when the file changes.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { States } from '../../sim/report/viewer/model/states.ts';
import { lastEvents } from '../../sim/report/viewer/last-events.ts';
import { cli } from '../cli/harness.ts';
import { storedTrace, opened, recorded, scenarioText } from './examples.ts';
import { served } from './served.ts';
import { slow } from '../helpers/slow.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'schism-serve-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

slow('the page, its trace and file changes are served to this machine only', async () => {
  const path = join(folder, 'run.msgpack');
  const bytes = storedTrace('vote-not-persisted');
  writeFileSync(path, bytes);
  const { url, stop } = await served(path);
  expect(url).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/$/);
  const page = await (await fetch(url)).text();
  expect(page).toContain('"url":"trace/0"');
  const trace = await fetch(`${url}trace/0`);
  expect(new Uint8Array(await trace.arrayBuffer())).toEqual(bytes);
  expect((await fetch(`${url}trace/1`)).status).toBe(404);
  expect((await fetch(`${url}../package.json`)).status).toBe(404);
  expect(await statusWithHost(url, 'evil.example')).toBe(403);
  const news = await fetch(`${url}events`);
  const reader = (news.body as ReadableStream<Uint8Array>).getReader();
  await reader.read();
  writeFileSync(path, storedTrace('commit-old-term'));
  const { value } = await reader.read();
  expect(new TextDecoder().decode(value)).toContain('data: changed');
  await reader.cancel();
  expect(await stop()).toBe(130);
});

/** In a DNS rebinding attack, a foreign page sends its own name as the Host header. */
function statusWithHost(url: string, host: string): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    get(url, { headers: { host } }, (response) => {
      response.resume();
      resolve(response.statusCode);
    }).on('error', reject);
  });
}

test('a violating run leaves a page beside its trace, unless it is told not to', async () => {
  const scenario = join(root, 'scenarios/raft/figure-8.yaml');
  const trace = join(folder, 'figure.msgpack');
  const { out } = await cli(['run', scenario, '-o', trace]);
  const page = join(folder, 'figure.html');
  expect(out).toContain(`Report   ${page}`);
  expect(readFileSync(page, 'utf8')).toContain('"name":"figure.msgpack"');
  const other = join(folder, 'other.msgpack');
  await cli(['run', scenario, '-o', other, '--no-html']);
  expect([existsSync(other), existsSync(join(folder, 'other.html'))]).toEqual([true, false]);
});

slow('an input that cannot be shown is reported with exit code 2', async () => {
  const none = await cli(['view']);
  expect([none.code, none.err]).toEqual([2, expect.stringContaining('name one trace to view')]);
  const yaml = await cli(['view', join(root, 'scenarios/split-brain.yaml')]);
  expect([yaml.code, yaml.err]).toEqual([2, expect.stringContaining('to run a scenario:')]);
  const lesson = await cli(['view', '--lessons', 'figure-9']);
  expect([lesson.code, lesson.err]).toEqual([2, expect.stringContaining('there is no lesson')]);
});

slow('of a run that is too long the page holds the end, and can step through it', async () => {
  const bytes = await recorded(scenarioText('split-brain'), '42');
  const [whole, part] = [opened(bytes), opened(lastEvents(bytes, 1000))];
  expect([part.first, part.count]).toEqual([3000, 3554]);
  expect(part.event(3100)).toEqual(whole.event(3100));
  expect(new States(part).at(3400)).toEqual(new States(whole).at(3400));
  expect(lastEvents(bytes, 4000)).toBe(bytes);
});

slow('the trace of a large cluster is served with its states (seed 1)', async () => {
  const [file, path] = [join(folder, 'large.yaml'), join(folder, 'large.msgpack')];
  const cluster = 'protocol: raft\ncluster_config: { nodes: 100 }\nworkload: { clients: 0 }';
  writeFileSync(file, `${cluster}\nduration: 400ms\nseed: 1\n`);
  await cli(['run', file, '--out', path]);
  const { url, stop } = await served(path);
  const bytes = await (await fetch(`${url}trace/0?around=5`)).arrayBuffer();
  await stop();
  expect(opened(readFileSync(path)).event(0).changes).toBeUndefined();
  expect(opened(new Uint8Array(bytes)).event(0).changes).toHaveLength(1);
});

slow('"all" serves the course at its index', async () => {
  const { url, stop } = await served('--lessons', 'all');
  const index = await (await fetch(url)).text();
  const [, first = ''] = /class="begin" href="([^"]+)"/.exec(index) ?? [];
  const lesson = await (await fetch(url + first)).text();
  await stop();
  expect(lesson).toContain('"title":"Why keep copies?"');
});
