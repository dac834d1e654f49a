// Runs Vitest with these arguments, and without colours unless it writes to a terminal.
// Vitest itself writes colour codes even into a pipe.

if (!process.stdout.isTTY && !('FORCE_COLOR' in process.env)) process.env['NO_COLOR'] = '1';

await import(new URL('../node_modules/vitest/vitest.mjs', import.meta.url).href);
