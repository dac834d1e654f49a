/** The viewer has to be built before a page can be written. */
import { isBuilt } from '../../viewer/index.ts';
import { UsageError } from '../terminal/index.ts';

export function requirePage(): void {
  if (isBuilt()) return;
  throw new UsageError('the page of the viewer is not built; build it: npm run viewer:build');
}
