/** What a Redis server answers to the test. */
import { replaceFile } from '../durable.ts';
import { answerQuestions } from '../questions.ts';
import { parseReply } from '../sentinel/replies.ts';
import { receive } from './execution.ts';
import { snapshot } from './persistence/snapshot.ts';
import { isError, type Reply } from './reply.ts';
import type { Server } from './server.ts';

const asBytes = (text: string) => Buffer.from(text).toString('latin1');

function asText(reply: Reply): unknown {
  if (isError(reply)) throw new Error(reply.text);
  if (typeof reply === 'string') return Buffer.from(reply, 'latin1').toString();
  return Array.isArray(reply) ? reply.map(asText) : reply;
}

/** The data of the setup, for a server without persistence. Only its first start reads it. */
export const setupDumpOf = ({ dump }: Server): string => `${dump.path}.setup`;

export function answerTest(server: Server): void {
  let written = '';
  let client: ReturnType<Server['connect']> | undefined;
  answerQuestions({
    keep() {
      if (server.settings.append_only !== 'no') return;
      if (server.dump.isEnabled) server.dump.save();
      else replaceFile(setupDumpOf(server), Buffer.from(snapshot(server), 'latin1'));
    },
    command(...words: string[]) {
      // One connection for all questions, so that SELECT lasts.
      client ??= server.connect('test', { write: (text) => (written += text), end() {} });
      client.authenticated = true;
      written = '';
      receive(server, client, words.map(asBytes));
      server.flush();
      const parsed = parseReply(written);
      if (parsed === undefined) throw new Error(`${words[0]} blocks, which finally cannot do`);
      return asText(parsed.reply);
    },
  });
}
