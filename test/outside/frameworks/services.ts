/** How each service of `project/` is started: by the commands that its users would type. */
export const services: Readonly<Record<string, string>> = {
  express: 'npx sequelize-cli db:migrate && node bin/www',
  fastify: 'npx knex migrate:latest && node server.js',
  hono: 'npx drizzle-kit migrate && tsx server.ts',
  prisma: 'npx prisma migrate deploy && tsx server.ts',
  nest: 'npx typeorm -d dist/data-source.js migration:run && node -r ./dist/instrument dist/main',
  'nest, from its sources':
    'npx typeorm-ts-node-commonjs -d src/data-source.ts migration:run && ts-node src/main.ts',
  next: 'node .next/standalone/next/server.js',
  'next, by its command': 'npx next start',
};

export function scenarioOf(name: string): object {
  const [cwd] = name.split(',');
  const env = { DATABASE_URL: 'postgres://postgres:postgres@postgres/postgres' };
  const schema = cwd === 'next' ? 'create table users (email text, hash text)' : '';
  return {
    name: 'a user signs up and logs in',
    programs: {
      postgres: { run: 'postgres', options: { schema } },
      ...(cwd === 'nest' && { redis: { run: 'redis' } }),
      api: { run: services[name], cwd: `./${cwd}`, env },
      client: { run: './client.mjs' },
    },
    duration: '6s',
  };
}
