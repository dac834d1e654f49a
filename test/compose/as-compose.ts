/** Projects, with the variables that `docker compose config` gives their service `a`. */
import { delimiter } from 'node:path';
import type { Files } from './project.ts';

const service = `services:
  a:
    image: node
    working_dir: /app
    volumes: ['.:/app']
`;
const usual = `${service}    command: node a.js\n`;
const sets = (variables: string) => `services: { a: { environment: ${variables} } }`;

export const CASES: readonly (readonly [string, Files, Record<string, string>])[] = [
  [
    'an override file of the other family, with !reset of one variable',
    {
      'compose.yaml': `${usual}    environment: { A: 1, B: 1 }`,
      'docker-compose.override.yml': sets('{ A: 2, B: !reset null }'),
    },
    { A: '2' },
  ],
  [
    '!reset of one variable of a list',
    {
      'compose.yaml': `${usual}    environment: [B=1]`,
      'compose.override.yml': sets('{ B: !reset null }'),
    },
    { B: '1' },
  ],
  [
    'COMPOSE_FILE, in place of the override file',
    {
      'compose.yaml': usual,
      'compose.override.yaml': sets('{ A: 1 }'),
      'ci.yaml': sets('{ B: 2 }'),
      '.env': `COMPOSE_FILE=compose.yaml${delimiter}ci.yaml`,
    },
    { B: '2' },
  ],
  [
    'the name of the project',
    { 'compose.yaml': `name: x\${N:-y}\n${usual}    environment: ['A=\${COMPOSE_PROJECT_NAME}']` },
    { A: 'xy' },
  ],
  [
    'where an env file looks a name up',
    {
      'compose.yaml': `${usual}    env_file: [a.env, b.env]\n    environment: { H: own, D: own }`,
      '.env': 'X=dot\nD=dot',
      'a.env': 'X=file\nH=file\nF=a\nG=a\nU=$X-$H-$D',
      'b.env': 'F=b\nV=$F-$G',
    },
    { D: 'own', F: 'b', G: 'a', H: 'own', U: 'dot-own-dot', V: 'b-a', X: 'file' },
  ],
  [
    'include, with env_file and project_directory',
    {
      'compose.yaml': 'include: [{ path: s/c.yaml, env_file: s/e.env, project_directory: . }]',
      's/c.yaml': `${usual}    environment: ['A=\${I}', I]`,
      's/e.env': 'I=1',
    },
    { A: '1', I: '1' },
  ],
  [
    'lines that go on without indentation, a comment at a quote, and two documents',
    {
      'compose.yaml': `${service}    command: ["node",\n    "a.js"]\n    pull_refresh_after: 1h
    environment:\n      A: "x\n      y"# c\n---\n${sets('{ B: 2 }')}`,
    },
    { A: 'x y', B: '2' },
  ],
];
