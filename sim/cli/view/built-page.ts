/** The viewer must be built before an HTML report can be written. */
import { isBuilt } from '../../viewer/index.ts';
import { UsageError } from '../terminal/index.ts';

export function requirePage(): void {
  if (isBuilt()) return;
  throw new UsageError('the viewer is not built; run: npm run viewer:build');
}
