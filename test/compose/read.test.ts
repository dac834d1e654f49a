/** Compose files, Dockerfiles and env files are read as their specifications define them. */
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { findComposeFile, readCompose } from '../../sim/programs/compose/index.ts';
import type { ComposeConfig } from '../../sim/scenario/index.ts';
import { linesOf, local, problemsOf, project, useProjects, type Files } from './project.ts';

useProjects();

const app = { Dockerfile: 'FROM node:22\nWORKDIR /srv\nCOPY . .\nCMD node api.js', 'api.js': '' };

function read(files: Files, config: ComposeConfig = 'compose.yaml') {
  const folder = project({ ...app, ...files });
  const compose = readCompose(config, folder);
  const steps = (name: string) => compose.programs[name]?.launch?.steps;
  return { ...compose, folder, steps, lines: (name: string) => linesOf(steps(name), folder) };
}

const typical = {
  'compose.yaml': `version: '3.9'
x-app: &app
  build: { context: ., target: run, args: [STAGE=test] }
  env_file: app.env # a comment
  restart: unless-stopped
services:
  db:
    image: docker.io/library/postgres:17-alpine
    container_name: Shop_DB
    command: -c max_connections=50
    ports: ['127.0.0.1:\${DB_PORT:-5433}:5432']
    volumes: [./init:/docker-entrypoint-initdb.d:ro, data:/var/lib/postgresql/data]
  cache:
    image: redis
    command: redis-server --appendonly yes --requirepass "\${CACHE_PASSWORD}"
    networks: { back: { aliases: [cache.internal] } }
  migrate:
    <<: *app
    restart: "no"
    command: [node, dist/migrate.js]
    depends_on: { db: { condition: service_healthy } }
  api:
    <<: *app
    environment:
      LEVEL: 1.10
      PRICE: $$5
      CACHE_PASSWORD:
      UNSET:
    deploy: { replicas: 2 }
    healthcheck: { test: 'wget -qO- http://127.0.0.1:$$PORT/health || exit 1' }
    depends_on:
      migrate: { condition: service_completed_successfully }
      cache:
  adminer: { image: adminer, env_file: missing.env }
  queue: { image: 'rabbitmq:4' }
  debug: { build: ., profiles: [tools] }
volumes: { data: }
`,
  '.env': "# settings\nexport CACHE_PASSWORD='two w$rds'\n",
  'app.env': 'LEVEL=0\nHOST=db # the database\nURL="postgres://app:hunter22@${HOST}/a#b"\n',
  Dockerfile: `ARG VERSION=22
FROM node:\${VERSION} AS build
WORKDIR /build
COPY package*.json ./
COPY src ./src
RUN npm run build
FROM node:22-slim as run
ARG STAGE=prod
ENV PORT=3000 \\
    # the stage
    NAME="shop $STAGE"
WORKDIR /app
COPY --from=build --chown=node /build/dist ./dist
ENTRYPOINT ["tini", "--"]
CMD ["node", "/app/dist/main"]
FROM run AS other
CMD node other.js
`,
  'init/2.sql': 'INSERT INTO t VALUES (1)\n',
  'init/1.sql': 'CREATE TABLE t (\n  n int\n);\n',
  'dist/main.js': '',
  'dist/migrate.js': '',
};

test('a typical project', () => {
  const { programs, summary, lines, steps, folder, secrets } = read(typical);
  expect(local(summary)).toBe(
    'compose.yaml: migrate (tini -- node dist/migrate.js); api (tini -- node /app/dist/main); ' +
      'db and cache are simulated; adminer (there is no stand-in for adminer), ' +
      'queue (RabbitMQ is not supported) and debug (the profile tools is off) are left out',
  );
  expect(Object.values(programs).map(({ outline: { run: _run, ...rest } }) => rest)).toEqual([
    { hosts: ['Shop_DB', 'localhost:5433:5432'] },
    { hosts: ['cache.internal'] },
    { after: ['db'], ready: 'exit' },
    {
      count: 2,
      restart: '1s',
      after: ['migrate', 'cache'],
      ready: { url: 'http://localhost:3000/health' },
    },
  ]);
  expect(programs['api']?.env).toEqual({
    PORT: '3000',
    NAME: 'shop test',
    LEVEL: '1.10',
    HOST: 'db',
    URL: 'postgres://app:hunter22@db/a#b',
    PRICE: '$5',
    CACHE_PASSWORD: 'two w$rds',
  });
  expect([lines('api'), steps('api')?.[0]?.cwd]).toEqual([['dist/main.js'], folder]);
  expect(programs['cache']?.options).toEqual({ append_only: 'everysec', password: 'two w$rds' });
  expect(programs['db']?.options).toMatchObject({ settings: { max_connections: '50' } });
  expect(JSON.stringify(programs['db']?.options?.['init'])).toMatch(
    /CREATE TABLE t[^]*INSERT INTO t/,
  );
  expect(secrets).toEqual(expect.arrayContaining(['two w$rds', 'hunter22']));
  expect(findComposeFile(folder)).toBe(join(folder, 'compose.yaml'));
});

test.each<[string, (text: string) => string | Uint8Array]>([
  ['CRLF', (text) => text.replaceAll('\n', '\r\n')],
  ['a BOM', (text) => `\uFEFF${text}`],
  ['UTF-16', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['no last line break', (text) => text.trimEnd()],
])('files with %s give the same result', (_name, save) => {
  const plain = ({ programs, summary }: ReturnType<typeof read>) =>
    local(
      JSON.stringify([summary, Object.values(programs).map((p) => [p.outline, p.env, p.options])]),
    );
  const saved = Object.entries(typical).map(([name, text]) => [name, text && save(text)]);
  expect(plain(read(Object.fromEntries(saved) as Files))).toBe(plain(read(typical)));
});

test('all mistakes come at once, each with its file and line', () => {
  const files = {
    'compose.yaml': `services:
  api:
    build: .
    command: node dist/main.js
    enviroment: {}
    env_file: [a.env, .env.local]
    restart: sometimes
    depends_on: [bd, queue]
  db:
    image: postgres:\${TAG:?the version}
  queue: { image: rabbitmq }
`,
    'a.env': 'A=1\nnot a variable\nB="open\n',
    '.env.example': '',
    Dockerfile: 'FROM node\nCOPY . .\nCDM node api.js',
  };
  expect(problemsOf(() => read(files))).toEqual([
    'compose.yaml:10: TAG is required (the version): set it in .env',
    'compose.yaml:5: api has the unknown key "enviroment"; did you mean environment?',
    'compose.yaml:7: services.api.restart: expected no, always, on-failure or unless-stopped',
    'Dockerfile:3: CDM is not an instruction',
    'a.env:2: expected NAME=value, or a comment that begins with #',
    'a.env:3: the value of B has no closing "',
    'compose.yaml:6: there is no env file .env.local: copy .env.example to it',
    'compose.yaml:4: there is no file dist/main.js: build the project first',
    expect.stringContaining('compose.yaml:8: api depends on "bd", which is no service'),
    expect.stringContaining('compose.yaml:8: api depends on queue, and RabbitMQ is not supported'),
  ]);
});

test.each([
  ['services:\n  a:\n\timage: redis', 'compose.yaml:3: Tabs'],
  ['services:\n  a: *none', 'compose.yaml:2: the alias *none has no anchor'],
  ['services: &a\n  a: *a', 'compose.yaml:2: the alias *a is inside its own anchor'],
  ['services:\n  a: { extends: a }', 'compose.yaml:2: a extends itself'],
  ['include: [compose.yaml]', 'compose.yaml:1: compose.yaml includes itself'],
  ['services:\n  a: { restart: always }', 'compose.yaml:2: a has neither image nor build'],
  ['services:\n  a: { build: { target: x } }', 'compose.yaml:2: Dockerfile has no stage "x"'],
  ['services:\n  a: { build: ./nowhere }', 'compose.yaml:2: there is no folder nowhere'],
  ['- a', 'compose.yaml:1: expected a mapping'],
  ['', 'compose.yaml: it has no services'],
])('%j is refused', (text, problem) => {
  expect(problemsOf(() => read({ 'compose.yaml': text }))[0]).toContain(problem);
});

test('override files, extends, include and profiles', () => {
  const files = {
    'compose.yaml': `include: [infra/cache.yaml]
services:
  api:
    extends: { file: infra/base.yaml, service: base }
    environment: [B=own]
    ports: ['80:80']
  tool: { build: ., profiles: [tools] }`,
    'compose.override.yaml':
      'services: { api: { environment: { C: later }, ports: !reset [], command: api.js -v } }',
    'infra/base.yaml': 'services: { base: { build: .., environment: { A: base, B: base } } }',
    'infra/cache.yaml': 'services: { cache: { image: "${IMAGE}" } }',
    'infra/.env': 'IMAGE=valkey/valkey:8',
  };
  const { programs, lines } = read(files);
  expect(Object.keys(programs)).toEqual(['cache', 'api']);
  expect(programs['api']).toMatchObject({ env: { A: 'base', B: 'own', C: 'later' }, ports: [] });
  expect(lines('api')).toEqual(['api.js -v']);
  const chosen = read(files, { file: ['compose.yaml'], profiles: ['tools'], without: ['cache'] });
  expect(Object.keys(chosen.programs)).toEqual(['api', 'tool']);
  expect(chosen.lines('api')).toEqual(['api.js']);
});

test.each([
  ['COPY --from=0 /b/.next/standalone ./\nCMD ["node", "api.js"]', '.next/standalone/api.js'],
  ['COPY --from=0 /b/dist/ .\nCMD ["api.js"]', 'dist/api.js'],
  ['COPY . .\nCOPY run.sh /usr/local/bin/\nENTRYPOINT ["run.sh"]\nCMD ["api.js"]', 'api.js'],
  ['COPY . .\nCOPY run.sh /opt/go\nCMD ["/opt/go", "/app/dist/api.js"]', 'dist/api.js'],
  ['COPY . .\nWORKDIR dist\nENTRYPOINT node api.js\nCMD ["ignored"]', 'dist/api.js'],
])('the files of an image are found in the project: %j', (rest, file) => {
  const { lines } = read({
    'compose.yaml': 'services: { api: { build: . } }',
    Dockerfile: `FROM node\nWORKDIR /b\nCOPY . .\nFROM node\nWORKDIR /app\n${rest}`,
    '.next/standalone/api.js': '',
    'dist/api.js': '',
    'run.sh': '#!/bin/sh\nexec node "$@"',
  });
  expect(lines('api')).toEqual([file]);
});

test('what is no Node service is left out, and passes its dependencies on', () => {
  const { leftOut, programs } = read({
    'compose.yaml': `services:
  api: { image: 'node:22', working_dir: /x, volumes: ['.:/x'], command: node api, depends_on: [mc] }
  mc: { image: minio/mc, depends_on: [cache] }
  cache: { image: redis }
  seed: { image: postgres, command: psql -f a.sql }
  web: { build: ., command: npx vite --host }
  py: { build: { dockerfile_inline: "FROM python\\nCOPY . .\\nCMD python a.py" } }
  queue: { image: 'rabbitmq:4-management' }
  log: { image: confluentinc/cp-kafka }`,
  });
  expect(programs['api']?.outline.after).toEqual(['cache']);
  expect(leftOut.map(({ reason }) => reason)).toEqual([
    'there is no stand-in for minio/mc',
    'it runs a native client',
    'vite is a server for development',
    'python runs no Node program: name its executable',
    'RabbitMQ is not supported',
    'Kafka is not supported',
  ]);
});

test('init scripts of Postgres: shell scripts, dumps, other databases and extensions', () => {
  const { programs } = read({
    'compose.yaml': `services:
  db: { build: db, environment: { POSTGRES_USER: shop } }`,
    'db/Dockerfile': 'FROM postgres\nCOPY *.s* /docker-entrypoint-initdb.d/',
    'db/1.sh': `psql -v ON_ERROR_STOP=1 --username "$POSTGRES_USER" <<-SQL
\tCREATE DATABASE tests;
\tCREATE EXTENSION vector;
\tGRANT USAGE ON SCHEMA public TO $POSTGRES_USER;
SQL`,
    'db/2.sql.gz': gzipSync("\\connect shop\nCOPY t (a, b) FROM stdin;\nit's;\t\\N\n\\.\n"),
  });
  expect(programs['db']?.options).toMatchObject({
    database: 'shop',
    user: 'shop',
    init: [
      { user: 'shop', variables: { ON_ERROR_STOP: '1' }, joined: null },
      {
        statements: [{ command: '\\connect shop' }, { copied: "it's;\t\\N\n" }],
        joined:
          "INSERT INTO t (a, b) OVERRIDING SYSTEM VALUE VALUES (E'it''s;', NULL);\n" +
          'RESET ALL;\nCOMMIT;\n',
      },
    ],
  });
});

test('a volume that two Node services mount is said not to be shared', () => {
  const { summary } = read({
    ...app,
    'compose.yaml': `services:
  api: { build: ., volumes: ['uploads:/data', 'own:/tmp'] }
  worker: { build: ., volumes: ['uploads:/data'] }`,
  });
  expect(summary.split('\n').slice(1)).toEqual(['  api, worker: the volume uploads is not shared']);
});
