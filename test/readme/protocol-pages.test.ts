/** The example on the page of each consensus protocol fails and passes as the page says. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

slow.each(['raft', 'multi-paxos', 'pbft'])('the page of %s finds its mutant', async (name) => {
  const page = readFileSync(`docs/${name}.md`, 'utf8');
  const scenario = /```yaml\n([^]*?)```/.exec(page)?.[1] ?? '';
  const command = /```sh\nnpx --no schism (.*)/.exec(page)?.[1] ?? '';
  const invariant = /reports a violation of `(.*?)`/.exec(page)?.[1];
  const file = join(folder, `${name}.yaml`);
  const args = command.split(' ').map((word) => (word === `${name}.yaml` ? file : word));

  writeFileSync(file, scenario);
  const failed = await cli([...args, '--out', folder]);
  expect(failed.out).toContain(`✗ ${invariant}: `);

  writeFileSync(file, scenario.replace(/^mutants:.*\n/m, ''));
  // The right protocol gets the runs that found the mutant, and at least those that a pass needs.
  const found = Number(/found in run (\d+)/i.exec(failed.out)?.[1]);
  const passed = await cli([...args, ...amount(['--runs', String(Math.max(found, 16))], [])]);
  expect(passed.code, passed.out).toBe(0);
});
