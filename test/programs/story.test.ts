/** The story of a run of programs. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

/** Only the story: the text between the header and the verdicts. */
async function story(
  programs: Readonly<Record<string, string>>,
  rest: Readonly<Record<string, unknown>> = {},
): Promise<string[]> {
  const named = Object.entries(programs).map(([name, text]) => {
    writeFileSync(join(folder, `${name}.ts`), text);
    return [name, { run: `./${name}.ts`, ...(name in rest ? (rest[name] as object) : {}) }];
  });
  const others = Object.entries(rest).filter(([name]) => !(name in programs));
  const scenario = {
    name: 'a story of programs',
    programs: Object.fromEntries(named) as object,
    duration: '3s',
    network_assumptions: { latency_ms: 5 },
    seed: 1,
    ...Object.fromEntries(others),
  };
  const file = join(folder, 'story.yaml');
  writeFileSync(file, JSON.stringify(scenario));
  const { out, err } = await cli([file, '--no-trace']);
  const lines = out.split('\n\n').find((block) => /^ +\d+ ms {2}/.test(block)) ?? err;
  return lines.split('\n').map((line) => line.trimEnd());
}

const server = `
import http from 'node:http';
http.createServer(({ url }, response) => {
  response.statusCode = url === '/missing' ? 404 : 200;
  response.end('x');
}).listen(80);`;

slow('a story has requests with replies, output, observed state, faults and exits', async () => {
  const client = `
    import { observe } from 'schism/observe';
    await fetch('http://server/a');
    console.log('first\\n  second');
    await fetch('http://server/missing');
    await fetch('http://server/missing');
    observe({ done: 2 });
    const wait = (ms) => new Promise((end) => setTimeout(end, ms));
    await wait(500);
    await fetch('http://server/b').catch((error) => console.log(error.cause.code));
    await wait(1000);
    throw new TypeError('enough');`;
  const faults = [{ at: '400ms', kill: 'server', for: '300ms' }];
  const told = await story({ server, client }, { faults });
  await expect(told.join('\n')).toMatchFileSnapshot('../golden/program-story.txt');
});

test('HTTP/2 is shown as method, path and status', async () => {
  const told = await story(
    {
      server: "require('http2').createServer((_, answer) => answer.end('x')).listen(80);",
      client: "require('http2').connect('http://server').request({ ':path': '/a' }).resume();",
    },
    {},
  );
  expect(told[1]).toContain('client → server GET /a (stream 1)');
  expect(told[2]).toContain('server → client 200 (stream 1)');
  expect(told[3]).toContain('server → client DATA x (stream 1)');
});

test('options that apply only to programs or only to protocols get a clear error', async () => {
  const raft = await cli(['replay', '--inspect', 'traces/raft/ack-before-fsync.msgpack']);
  expect(raft.err.replace(/^the trace was recorded by .*\n/, '')).toBe(
    '--inspect: works only with programs and classes; this trace is of the protocol raft\n',
  );
  expect(raft.code).toBe(2);
  const mutants = await cli(['mutants', '--protocol', 'programs']);
  expect(mutants.err).toContain('programs have no mutants');
});
