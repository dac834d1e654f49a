/** `schism view --live`: a running cluster of a built-in protocol, or of a user's module. */
import { resolve } from 'node:path';
import { catalogue, isClassFile } from '../../load/registry/index.ts';
import { openScenario } from '../../load/run/index.ts';
import { isPaperProtocol, liveProtocols, ownScript, pageOf } from '../../report/viewer/index.ts';
import { hint, writeYaml } from '../../scenario/index.ts';
import { writtenPath } from '../../support/io/index.ts';
import { printable } from '../../support/values/index.ts';
import { isFile, UsageError, type ExitCode, type Session } from '../terminal/index.ts';
import { deliverPage, requirePage } from './built-page.ts';
import type { ViewFlags } from './flags.ts';

export async function liveCommand(flags: ViewFlags, session: Session): Promise<ExitCode> {
  const wanted = typeof flags.live === 'string' ? flags.live : 'raft';
  requirePage();
  if (isPaperProtocol(wanted)) {
    return deliverPage(pageOf({ traces: [], live: wanted }), flags, session);
  }
  if (!isFile(wanted)) {
    const advice = hint(wanted, liveProtocols, 'the protocols are');
    throw new UsageError(
      `--live: "${printable(wanted)}" does not run live, and is no file${advice}`,
    );
  }
  const live = writtenPath('.', resolve(wanted));
  const page = pageOf({ traces: [], live, own: await moduleScript(live) });
  return deliverPage(page, flags, session, [wanted]);
}

/** Loads the module here first, so that its mistakes are reported before the lecture. */
async function moduleScript(name: string): Promise<string> {
  if (/\.(?:ya?ml|json|msgpack)$/i.test(name) || isClassFile(resolve(name))) {
    throw new UsageError(
      `--live: ${printable(name)} cannot run in a page; name a module that exports "protocol"`,
    );
  }
  const text = writeYaml({ protocol: name, cluster_config: { nodes: 4 } });
  const opened = await openScenario(text, 'live.yaml', catalogue);
  if (!opened.ok) {
    throw new UsageError(opened.problems.map(({ message }) => `--live: ${message}`).join('\n'));
  }
  const { script, problem } = await ownScript(name);
  if (script === null) throw new UsageError(`--live: ${problem}`);
  return script;
}
