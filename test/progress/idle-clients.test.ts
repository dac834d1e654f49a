/** Clients write all the time, and each write would repair a follower that has missed a commit. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { classProject } from '../classes/project.ts';
import { slow } from '../helpers/slow.ts';

const { folder, search } = classProject();
// In CommonJS, the glue's import of Schism would make tsx compile and load all the sources again.
writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
const [raft, glue] = ['raft', 'node'].map((name) =>
  readFileSync(`test/examples/consensus/${name}.ts`, 'utf8'),
) as [string, string];

/** A leader tells each follower of a new commit index only once, as in etcd-io/etcd#3170. */
const tellsOnce = raft.replace('  readonly #votes', '  readonly #told = new Set();\n$&').replace(
  'const { snapshot, commitIndex: commit } = this;',
  `const { snapshot, commitIndex, term } = this;
    const news = [to, term, commitIndex, this.#sent.get(to)].join();
    const commit = this.#told.has(news) ? 0 : commitIndex;
    this.#told.add(news);`,
);

slow.each([
  ['right', raft, '✓ passed'],
  ['wrong', tellsOnce, '✗ liveness/idle-members-catch-up'],
])('the %s Raft with clients is checked while idle (seed 1)', async (name, source, verdict) => {
  writeFileSync(join(folder, `${name}.ts`), source);
  writeFileSync(join(folder, `${name}-glue.ts`), glue.replaceAll('./raft.ts', `./${name}.ts`));
  const module = `export * from './${name}-glue.ts'; export { default } from './${name}-glue.ts';`;
  const workload = { clients: 2, operations: { kind: 'map', keys: 3 } };
  const flags = ['-n6', '--strategy', 'stalls', '--shrink-attempts', '1'];
  expect((await search(module, { workload }, flags)).text).toContain(verdict);
});
