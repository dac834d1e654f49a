/** Node can be built without `Temporal`, as conda-forge's is. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { cliProcess, temporaryFolder } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';
import { quoted } from '../../own-protocol/paxos.ts';

const folder = temporaryFolder();

function run(files: Record<string, string>, scenario: string) {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const args = ['run', join(folder, scenario), '--seed', '1', '--no-trace', '--no-html'];
  return cliProcess(args, ['--no-harmony-temporal']);
}

slow('a program runs, and lacks Temporal as it does on that Node (seed 1)', () => {
  const program = `
    import assert from 'node:assert';
    import vm from 'node:vm';
    assert.equal('Temporal' in globalThis, false);
    assert.equal(vm.runInNewContext('typeof Temporal'), 'undefined');`;
  const files = { 'app.mjs': program, 'app.yaml': 'program: ./app.mjs\nduration: 1s\n' };
  expect(run(files, 'app.yaml')).toMatchObject({ code: 0 });
});

slow('a state machine runs (seed 1)', () => {
  const files = { 'seats.ts': quoted('seats.ts'), 'seats.yaml': quoted('seats.yaml') };
  expect(run(files, 'seats.yaml')).toMatchObject({ code: 0 });
});
