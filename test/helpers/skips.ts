/** The tests that CI may skip. Any other skipped test fails it. */

/** For each reason: files below `test/`, and patterns for the full names of their tests. */
const skips: Readonly<Record<string, Readonly<Record<string, RegExp>>>> = {
  'too long for CI; `npm run soak -- tests outside` runs it': {
    'outside/install/package.outside.ts': /^attw finds/,
    'outside/languages/nodes.outside.ts': /without retries it loses a message/,
    'outside/liferaft.outside.ts': /two leaders within 1,000 runs/,
    'outside/packages/sync-engines.outside.ts': /^sync engines/,
    'outside/real-node/real-node.outside.ts': /better-sqlite3 loses a commit/,
    'outside/servers/adapters.outside.ts': /timeline of Patroni/,
    'outside/servers/databases.outside.ts': /> (?:a search of \S+ finds a lost write|\S+ passes)$/,
    'outside/services/services.outside.ts': /^NestJS|^Next\.js|plain try gets past a login/,
    'outside/stand-ins/faults.outside.ts': /writes resume after a failover/,
    'outside/try/jest.outside.ts': /CommonJS without any|ES modules$|ts-jest with module/,
    'outside/try/services.outside.ts': /a room whose insert has failed/,
  },
};

export function reasonToSkip(file: string, name: string): string | undefined {
  return Object.keys(skips).find((why) => skips[why]?.[file.replace(/^test\//, '')]?.test(name));
}
