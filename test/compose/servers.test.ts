/** The images of real servers become the installed ones. */
import { expect, test } from 'vitest';
import { readCompose } from '../../sim/programs/compose/index.ts';
import { problemsOf, project, useProjects, type Files } from './project.ts';

useProjects();

const read = (files: Files) => readCompose('compose.yaml', project(files));

test('the images of real servers keep their accounts, settings and scripts', () => {
  const { programs } = read({
    'compose.yaml': `services:
  db:
    image: mysql:8.4
    command: --transaction-isolation READ-COMMITTED --port=3307
    environment: { MYSQL_DATABASE: shop, MYSQL_USER: me, MYSQL_PASSWORD: pw }
    volumes: [./init.sql:/docker-entrypoint-initdb.d/init.sql]
  mongo:
    image: mongo:7
    command: mongod --replSet main
    environment: { MONGO_INITDB_ROOT_USERNAME: me, MONGO_INITDB_ROOT_PASSWORD: pw }
  etcd: { image: quay.io/coreos/etcd:v3.5.0 }
  bus: { image: 'nats:2', command: -js -p 4333 }
`,
    'init.sql': 'CREATE TABLE t (n int)',
  });
  expect(Object.values(programs).map(({ outline, options }) => [outline.run, options])).toEqual([
    [
      'mysql',
      {
        port: 3307,
        database: 'shop',
        user: 'me',
        password: 'pw',
        config: 'transaction-isolation="READ-COMMITTED"',
        schema: 'CREATE TABLE t (n int)\n;',
      },
    ],
    ['mongodb', { replica_set: 'main', users: [{ user: 'me', password: 'pw' }] }],
    ['etcd', {}],
    ['nats', { port: 4333 }],
  ]);
  const member = 'services: { e: { image: etcd, command: "etcd --initial-cluster e=a,f=b" } }';
  expect(problemsOf(() => read({ 'compose.yaml': member })).join()).toContain('e is a member');
  const mongo = '{ image: mongo, command: --replSet main }';
  const replica = '{ image: bitnami/mysql, environment: { MYSQL_REPLICATION_MODE: slave } }';
  const members = `services: { a: ${mongo}, b: ${mongo}, c: ${replica} }`;
  expect(problemsOf(() => read({ 'compose.yaml': members })).join()).toMatch(
    /c is a member.*b is a member/,
  );
});
