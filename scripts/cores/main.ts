/** `npm run cores [-- cowsql-raft[=FOLDER] raft-rs[=FOLDER] own]`: compiles cores. */
import { resolve } from 'node:path';
import { buildLibrary, libraries, obstacles, type Library } from './libraries.ts';
import { buildOwn, missingFor, ownCores } from './toolchains.ts';

const names = Object.keys(libraries);
const args = process.argv.slice(2);
const jobs = (args.length > 0 ? args : names).map(jobOf);

const problems = jobs.flatMap((job) => job.problems);
if (problems.length > 0) {
  console.error([...problems, `One core alone: npm run cores -- ${names.join(' | ')}`].join('\n'));
  process.exit(2);
}
try {
  for (const { build } of jobs) build?.();
} catch (error) {
  if (!(error instanceof Error && 'status' in error)) throw error;
  console.error(error.message);
  console.error(
    'The compiler has failed; docs/cores.md names the versions that are known to work.',
  );
  process.exit(2);
}

function jobOf(arg: string): { problems: string[]; build?: () => void } {
  const [name = '', folder] = arg.split(/=(.*)/s);
  if (name === 'own') {
    const install = missingFor('c');
    const build = () => ownCores.forEach((core) => buildOwn(core, `${core}.wasm`));
    return { problems: install === null ? [] : [`own needs compilers: ${install}`], build };
  }
  if (!names.includes(name)) return { problems: [`there is no core "${name}"`] };
  // npm runs scripts in the root, wherever it was called.
  const checkout = folder && resolve(process.env['INIT_CWD'] ?? '.', folder);
  const build = () => console.log(buildLibrary(name as Library, checkout));
  return { problems: obstacles(name as Library, checkout), build };
}
