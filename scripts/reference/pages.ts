/** The generated pages that come from values. scripts/tools has those from types. */
import { checks } from './checks.ts';
import { flags, names } from './commands.ts';
import { faultTargets } from './faults.ts';
import { scenarioFields, serviceOptions } from './fields.ts';
import { noteKinds } from './notes.ts';
import { PASS_PAGE, passPage } from './pass.ts';
import { protocolRules } from './rules.ts';
import { SKILL, skillText } from './skill.ts';
import { strategies } from './strategies.ts';
import { campaignMetrics, codes, compose, nodeModules, systemCalls } from './tables.ts';

export interface GeneratedPage {
  readonly path: string;
  readonly text: () => Promise<string>;
}

const NOTICE = '<!-- `npm run generate` writes this page. -->';

function page(name: string, title: string, body: () => string | Promise<string>): GeneratedPage {
  return {
    path: `docs/generated/${name}.md`,
    text: async () => `${NOTICE}\n\n# ${title}\n\n${(await body()).trim()}\n`,
  };
}

export const generatedPages: readonly GeneratedPage[] = [
  page('flags', 'Flags', flags),
  page('fields', 'Scenario fields', scenarioFields),
  page('service-options', 'Options of services', serviceOptions),
  page('names', 'Names', names),
  page('fault-targets', 'What each fault applies to', faultTargets),
  page('notes', 'Kinds of notes', noteKinds),
  page('rules', 'Rules of protocols', protocolRules),
  page('checks', 'Ids of checks', checks),
  page('strategies', 'Search strategies', strategies),
  page('compose', 'Images and keys of Compose', compose),
  page('metrics', 'Metrics of a campaign', campaignMetrics),
  page('codes', 'Codes of reasons and warnings', codes),
  page('system-calls', 'System calls', systemCalls),
  page('node-modules', 'Modules of the simulated Node.js', nodeModules),
  { path: PASS_PAGE, text: passPage },
  { path: SKILL, text: () => Promise.resolve(skillText()) },
];
