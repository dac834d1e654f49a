/** `schism campaign`: its commands and their options. */
import type { Command } from 'commander';
import { sessionOf, type Io } from '../terminal/index.ts';
import type { CommandName } from './command.ts';
import { options, type CampaignFlags, type OptionName } from './flags.ts';

const working = ['jobs', 'queue', 'memory', 'patience'] as const;
const reporting = ['since', 'junit', 'sarif', 'out', 'store', 'json'] as const;
const running = ['time', ...working, 'metrics', ...reporting] as const;
const which = ['[campaign]', 'its id (default: the latest)'] as const;

export function registerCampaign(program: Command, io: Io): void {
  const campaign = program
    .command('campaign')
    .summary('search many scenarios for hours, on all cores or on many machines')
    .description('A search that can be killed and resumed, and says which findings are new.')
    .addHelpText('afterAll', help);
  const add = (name: CommandName, text: string, names: readonly OptionName[]) => {
    const command = campaign.command(name).description(text);
    for (const [flag, what] of names.map((one) => options[one])) command.option(flag, what);
    return command.action(async () => {
      const flags = command.optsWithGlobals<CampaignFlags>();
      const { campaignCommand } = await import('./command.ts');
      io.exit(await campaignCommand(name, command.args, flags, sessionOf(io, flags)));
    });
  };
  const starting = ['runs', 'seed', 'faults', 'shard', 'round', ...running] as const;
  const start = add('start', 'search until --runs, --time or Ctrl-C', starting);
  start.argument('<scenarios...>', 'scenario files, and folders of them');
  add('resume', 'go on where a campaign stopped', running).argument(...which);
  add('work', 'work for the campaigns of a queue', [...working, 'once', 'allowOutside']);
  add('status', 'how far a campaign is', ['since', 'store', 'json']).argument(...which);
  add('list', 'the campaigns of the store', ['store', 'json']);
  add('report', 'write the page with findings and coverage', reporting).argument(...which);
  const merge = add('merge', 'join the shards of a campaign, and report', reporting);
  merge.argument('<folders...>', 'stores, or folders of single campaigns');
}

const help = `
Exit codes of start, resume, report and merge: 0 nothing is violated but what scenarios expect ·
1 something else is · 2 unusable input, changed code, or a store that cannot be written ·
3 inconclusive · 70 our own fault · 130 interrupted

Examples:
  schism campaign start scenarios --time 8h
  schism campaign report --since main
  schism campaign start scenarios --runs 10_000_000 --queue redis://localhost
  schism campaign work --queue redis://localhost`;
