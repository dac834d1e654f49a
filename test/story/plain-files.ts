/** The files that users write first, and a check that their stories omit no fault or leader. */
import type { World } from '../../sim/engine/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { epochText } from '../../sim/support/values/index.ts';
import { runScenario, type RunObserver } from '../../sim/trace/index.ts';

export function plainFile(protocol: string, nodes: number, byzantine = false): string {
  const network = { latency_ms: 20, partition_probability: 0.2, byzantine };
  return JSON.stringify({ protocol, cluster_config: { nodes }, network_assumptions: network });
}

export const PLAIN_FILES = {
  Raft: plainFile('raft', 5),
  'Multi-Paxos': plainFile('multi-paxos', 5),
  PBFT: plainFile('pbft', 4),
  'PBFT with lies': plainFile('pbft', 4, true),
};

/** Runs the file under an observer of its own. Returns the patterns that `story` lacks. */
export async function leftOut(file: string, seed: string, story: string): Promise<string[]> {
  const opened = await openScenario(file, '-', catalogue, { isForRun: true });
  if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
  const wanted = new Set<string>();
  let world: World;
  let isSplit = false;
  let lies = 0;
  const observer: RunObserver = {
    begin: (made) => void (world = made),
    onFault({ kind, skipped, nodes, what }) {
      const hitsNoNode = Array.isArray(nodes) && nodes.length === 0;
      if (skipped !== undefined || hitsNoNode || what === 'byzantine') return;
      const time = ` ${Math.round(world.now / 1000)} ms `;
      if (['lie', 'twin', 'amnesia'].includes(kind)) lies++;
      else if (kind === 'byzantine')
        wanted.add(`${(nodes as string[]).join()} (turns Byzantine|lies from now on)`);
      else {
        const isEnd = kind === 'end' || kind === 'heal';
        if (!isEnd) wanted.add(`${time}.*(splits|cut off|\\bsees? |are lost)`);
        else if (isSplit) wanted.add(`${time}.*heals`);
        isSplit = !isEnd;
      }
    },
    afterEvent({ nodes, protocol }) {
      for (const { id, state } of nodes) {
        const seen = state && protocol.observe(state);
        if (!seen?.leads) continue;
        const epoch = epochText(protocol.name, nodes.length, seen.epoch);
        const alone = `${id} becomes ${seen.role} of \\w+`;
        wanted.add(`(${alone}|start; ${id} leads \\w+|are won:.* ${id} \\([^)]*) ${epoch}\\b`);
      }
    },
  };
  runScenario(opened.open.prepare(seed), { observers: [observer] });
  if (lies > 0) wanted.add(`misbehaves ${lies} time`);
  const unfolded = story.replaceAll(/\n(?! +\d+ ms {2}) +/g, ' ');
  return [...wanted].filter((pattern) => !new RegExp(pattern).test(unfolded));
}
