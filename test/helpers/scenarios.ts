/** The shipped scenarios that run in a plain checkout. */
import { fileURLToPath } from 'node:url';
import { scenarioFiles } from '../../sim/load/registry/index.ts';

const FOLDER = fileURLToPath(new URL('../../scenarios', import.meta.url));

/** test/outside installs the servers and packages that these need. */
const NEED_INSTALLATION = /^(servers|sync-engines)\//;

/** Leaves out those too that need a module of `npm run build:wasm`. */
export function selfContainedScenarios(): ReturnType<typeof scenarioFiles> {
  return scenarioFiles(FOLDER).filter(
    ({ id, text }) => !text.includes('out/wasm/') && !NEED_INSTALLATION.test(id),
  );
}
