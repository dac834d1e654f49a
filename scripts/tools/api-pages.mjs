// The pages of docs/generated that come from types. scripts/reference has those from values.

import ts from 'typescript';
import { jsonPage } from './json-page.mjs';
import { checker, commentOf, exported } from './public-names.mjs';

const NOTICE = '<!-- `npm run api` writes this page. -->';

/** The types whose fields a user writes or calls, by their import paths. */
const DESCRIBED_TYPES = {
  schism: [
    'SimulateOptions',
    'ClientTools',
    'SearchOptions',
    'Host',
    'HostDisk',
    'SimulatedHost',
    'HostedNode',
    'ReplicaAdapter',
  ],
  'schism/property': [
    'SchedulesOptions',
    'ScenariosOptions',
    'FaultPlansOptions',
    'ClientOperationsOptions',
    'PluginOptions',
  ],
  'schism/engine': [
    'Protocol',
    'Effects',
    'Observation',
    'LogView',
    'Invariant',
    'Monitor',
    'ClientProtocol',
    'ClientEffects',
    'Forkable',
    'Panel',
  ],
  'schism/scenario': ['ProtocolEntry'],
  'schism/stand-ins': ['Server', 'ServerNode', 'Launch', 'Probe', 'ViewTools'],
};

export function apiPages() {
  const page = (name, title, body) => ({
    path: `docs/generated/${name}.md`,
    text: `${NOTICE}\n\n# ${title}\n\n${body.trim()}\n`,
  });
  return [
    page('exports', 'All exports', exportsPage()),
    page('types', 'Options and interfaces', typesPage()),
    page('json', 'JSON fields', jsonPage()),
  ];
}

function exportsPage() {
  const row = ({ name, symbol, isValue }) =>
    `- ${isValue ? '' : 'type '}\`${name}\`: ${commentOf(symbol)}`.trim();
  const sections = [...new Set(exported.map(({ path }) => path))].map((path) => {
    const rows = exported.filter((one) => one.path === path).map(row);
    return `## \`${path}\`\n\n${rows.join('\n')}\n\n`;
  });
  return sections.join('');
}

function typesPage() {
  const sections = Object.entries(DESCRIBED_TYPES).flatMap(([path, names]) =>
    names.map((name) => typeSection(name, exportedType(path, name), `A type of \`${path}\`.`)),
  );
  // The type of this result is not exported.
  const http = checker.getTypeOfSymbol(exportedType('schism', 'ClientTools').getProperty('http'));
  const client = http.getCallSignatures()[0].getReturnType();
  return [...sections, typeSection('HttpClient', client, 'The result of `http(origin)`.')].join('');
}

function exportedType(path, name) {
  const found = exported.find((one) => one.path === path && one.name === name);
  if (found === undefined) throw new Error(`${path} does not export ${name}`);
  return checker.getDeclaredTypeOfSymbol(found.symbol);
}

function typeSection(name, type, origin) {
  const about = `${origin} ${commentOf(type.aliasSymbol ?? type.symbol)}`.trim();
  const lines = type
    .getProperties()
    .map((member) => `- \`${declaration(member)}\` ${commentOf(member)}`.trim());
  return `## ${name}\n\n${about}\n\n${lines.join('\n')}\n\n`;
}

const printer = ts.createPrinter({ removeComments: true });

/** A member as its source declares it, on one line. */
function declaration({ declarations: [node] }) {
  return printer
    .printNode(ts.EmitHint.Unspecified, node, node.getSourceFile())
    .replaceAll(/readonly |;$/g, '')
    .replaceAll(/\s+/g, ' ');
}
