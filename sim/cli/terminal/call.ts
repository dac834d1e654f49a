/** Detects how Schism was started, so that printed commands can be pasted as they are. */
import type { Io } from './io.ts';

/**
 * Returns `npm run sim --`, `npx --no schism` or `schism`. `script` is the file that Node runs.
 * Without `--no`, npx would download any package named schism if ours is not installed.
 */
export function callName({ env }: Pick<Io, 'env'>, script: string): string {
  if (env['npm_lifecycle_event'] === 'sim' || /\.ts$|[\\/]sim\.mjs$/.test(script))
    return 'npm run sim --';
  const isLocal =
    env['npm_config_user_agent'] !== undefined ||
    env['npm_command'] === 'exec' ||
    /[\\/]node_modules[\\/]\.bin[\\/]/.test(script);
  return isLocal ? 'npx --no schism' : 'schism';
}
