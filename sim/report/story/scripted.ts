/** The answers to a scenario's own requests, which no client of the workload waits for. */
import { describeCommand, exactText } from '../../engine/index.ts';
import type { Answer, Command, NodeRuntime, Response, World } from '../../engine/index.ts';
import type { StoryLine } from '../../trace/index.ts';
import { some } from './format.ts';
import { noteLines, type NodeNote } from './notes.ts';
import { brief } from './steps/index.ts';

interface ScriptedRequest {
  readonly node: string;
  /** Its command, in words. */
  readonly command: string;
  readonly answers: NodeNote[];
}

/** Like any message, an answer waits for its node's last barrier write, and a crash loses it. */
interface Unsent extends Answer {
  readonly node: number;
  readonly incarnation: number;
  readonly write: number | undefined;
}

export class ScriptedRequests {
  /** By sequence number. */
  private readonly requests = new Map<number, ScriptedRequest>();
  private readonly unsent: Unsent[] = [];

  onRequest({ lastScripted }: World, node: string, command: Command): void {
    this.requests.set(lastScripted, {
      node,
      command: brief(describeCommand(command)),
      answers: [],
    });
  }

  onAnswer(world: World, node: number, answer: Answer): void {
    const { disk, incarnation } = world.nodes[node] as NodeRuntime;
    const write = disk.writes.findLast(({ barrier }) => barrier)?.token;
    this.unsent.push({ ...answer, node, incarnation, write });
  }

  afterEvent({ nodes, now: at, eventIndex: event }: World): void {
    for (const answer of this.unsent.splice(0)) {
      const { sequence, response, write } = answer;
      const { id, status, incarnation, disk } = nodes[answer.node] as NodeRuntime;
      const hasCrashed = status === 'down' || incarnation !== answer.incarnation;
      if (hasCrashed && write !== undefined) continue;
      if (disk.writes.some(({ token }) => token === write)) {
        this.unsent.push(answer);
        continue;
      }
      const request = this.requests.get(sequence);
      const text = `answers ${request?.command}: ${responseText(response)}`;
      request?.answers.push({ kind: 'answer', text, node: id, at, event });
    }
  }

  /** Nodes that give the same answer to a request share a line. */
  lines(): StoryLine[] {
    return [...this.requests.values()].flatMap(({ answers }) => noteLines(answers, []));
  }

  /** `no answer to put key=x value=1 (sent to n1)`, or null. */
  unanswered(): string | null {
    const open = [...this.requests.values()].filter(({ answers }) => answers.length === 0);
    const texts = open.map(({ node, command }) => `${command} (sent to ${node})`);
    return texts.length === 0 ? null : `no answer to ${some(texts, 8)}`;
  }
}

function responseText(response: Response): string {
  if (response.type === 'error') return response.code;
  const value = response.value ?? null;
  const text = value === null ? 'ok' : `ok ${brief(exactText(value))}`;
  return response.provisional === undefined ? text : `${text} (tentative)`;
}
