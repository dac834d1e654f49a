/** How we were called, so that commands to copy work where they are pasted. */
import type { Io } from './io.ts';

/**
 * `npm run sim --`, `npx --no schism` or `schism`. `script` is the file that Node runs. Without
 * `--no`, npx would fetch whatever has our name in the public registry where we are not installed.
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
