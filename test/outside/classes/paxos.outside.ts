/** Follows docs/your-paxos-or-pbft.md with the packed package. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { unfolded } from '../../helpers/shown.ts';
import { quoted } from '../../own-protocol/paxos.ts';
import { Journey } from '../install/journey.ts';

const page = 'docs/your-paxos-or-pbft.md';

test('the recipe passes a right Paxos, and finds a promise that is not stored', async () => {
  const paxos = readFileSync('test/classes/voting/paxos.ts', 'utf8');
  const project = new Journey();
  await project.installSchism();
  await project.run('npm install --save-dev vitest fast-check');
  project.write('paxos/paxos.ts', paxos);
  project.write('paxos/node.ts', quoted('paxos/node.ts', page));
  project.write('paxos/paxos.test.ts', quoted('consensus/raft.test.ts', 'docs/your-class.md'));
  project.edit('paxos/paxos.test.ts', './consensus/node.ts', './paxos/node.ts');
  project.edit('paxos/paxos.test.ts', / *workload: .*\n/, '');
  const printed = project.read('paxos/paxos.test.ts');
  project.shorten('paxos/paxos.test.ts', 20);
  expect(await project.run('npx --no vitest run paxos')).toContain('2 passed (2)');

  // The property stops at its failure, so it gets all the values that the page gives it.
  project.write('paxos/paxos.test.ts', printed);
  project.write('paxos/paxos.ts', paxos.replace("this.has('promise-not-stored')", 'true'));
  const failed = unfolded(await project.run('npx --no vitest run paxos -t 3', 1));
  expect(failed).toContain('forgets its promise');
  expect(failed).toMatch(/\[send at paxos\/paxos\.ts:\d+/);
});
