/** Lists the routes of a web application in the simulated Node.js, by a replay with hooks. */
import { Hooks } from '../held/hooks.ts';
import type { Source } from '../inside/running.ts';
import type { Process } from '../../machine/index.ts';
import { Routers, type Served } from './routers.ts';

/** Null if the process cannot be replayed, because it does not run in the simulated Node.js. */
export function findRoutes(life: Process): Served | null {
  if (life.replay === undefined) return null;
  const hooks = new Hooks();
  const routers = new Routers(hooks);
  const own: Source[] = [];
  hooks.listen('onEvaluate', (source, module) => {
    if (source.package === null && !source.isOurs) own.push(source);
    else routers.watch(source.place, module.exports);
  });
  hooks.during(() => life.replay?.(() => {}));
  for (const source of own) routers.read(source.text?.() ?? '');
  return routers.served();
}
