/** The manual's protocol that serves clients, with its schedule and its entry. */
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'vitest';
import { cli, temporaryFolder, type Result } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { quoted } from './paxos.ts';

const folder = temporaryFolder();
const store = quoted('store.mjs');
const oneWrite = quoted('one-write.yaml', 'docs/schedules.md');

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

function played(scenario: string): Promise<Result> {
  write('store.mjs', store);
  return cli(['run', write('played.yaml', scenario), '--out', join(folder, 'played.msgpack')]);
}

function searched(name: string, code: string): Promise<Result> {
  write(`${name}.mjs`, code);
  const file = write(`${name}.yaml`, quoted('store.yaml').replace('./store', `./${name}`));
  return cli(['search', file, '--runs', '100', '-j1', '--out', `${folder}/out/`]);
}

slow('the store is linearizable only if it detects retries', async () => {
  expect(await searched('store', store)).toMatchObject({ code: 0 });
  const twice = await searched('twice', store.replace('sequence > last', 'sequence >= last'));
  expect(twice.out).toContain('✗ history/linearizable: ');
});

slow('a search sends the requests of the entry', async () => {
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(resolve('node_modules/zod'), join(folder, 'node_modules/zod'), 'junction');
  const alarm = "if (command.type === 'compact') throw new Error('asked to compact');";
  write('alarm.mjs', store.replace('const last', `${alarm} const last`));
  const { out } = await searched('entry', quoted('store-entry.mjs').replace('./store', './alarm'));
  expect(out).toContain('asked to compact');
});

slow('the schedule passes, and one that ends too early is told so', async () => {
  const whole = await played(oneWrite);
  expect(whole.code, whole.out + whole.err).toBe(0);
  const { out } = await played(
    oneWrite.replace('deliver c1<-n1 ok', 'skip 5ms\nafter_schedule: stop'),
  );
  expect(out).toContain('no operation was confirmed before the schedule ended');
});

slow('a step without the type of its message says so', async () => {
  const { err } = await played(oneWrite.replace('n1<-c1 put', 'n1<-c1'));
  expect(err).toContain('the type of the message after "n1<-c1", as in "deliver n1<-c1 put"');
});
