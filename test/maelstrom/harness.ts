/** Runs `schism maelstrom test` in this process. */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';

export const folder = temporaryFolder();

/** Test files share this module, and the folder is removed after the first of them. */
function keepFolder() {
  if (existsSync(folder)) return;
  mkdirSync(folder);
  onTestFinished(() => rmSync(folder, { recursive: true }));
}

export const nodeFile = (name: string) => join(import.meta.dirname, 'nodes', `${name}.ts`);

/** Three nodes for five seconds with the seed 1, unless `flags` says otherwise. */
export function maelstrom(bin: string, flags: string) {
  keepFolder();
  const usual = '--node-count 3 --time-limit 5 --rate 10 --seed 1'.split(' ');
  return cli(['maelstrom', 'test', '--bin', bin, '-o', folder, ...usual, ...flags.split(' ')]);
}

export function written(name: string, text: string): string {
  keepFolder();
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** A node that confirms `init`, and runs `code` for every other message. */
export const nodeWith = (name: string, code: string, start = '') =>
  written(
    `${name}.cjs`,
    `${start}require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line);
      const send = (to, what) => console.log(JSON.stringify({ src: dest, dest: to, body: what }));
      const reply = (what) =>
        send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...what });
      if (body.type === 'init') return reply({});
      ${code}
    });`,
  );
