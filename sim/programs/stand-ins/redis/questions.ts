/** Handles the test's own requests to a Redis server. */
import { replaceFile } from '../durable.ts';
import { answerQuestions } from '../questions.ts';
import { parseReply } from '../sentinel/replies.ts';
import { receive } from './execution.ts';
import { snapshot } from './persistence/snapshot.ts';
import type { Server } from './server.ts';
import { asBytes, asText } from './view.ts';

/**
 * The file with the data of `setup`, for a server without persistence. Only the first start reads
 * it.
 */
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
      // All requests share one connection, so that SELECT stays in effect.
      client ??= server.connect('test', { write: (text) => (written += text), end() {} });
      client.authenticated = true;
      written = '';
      receive(server, client, words.map(asBytes));
      server.flush();
      const parsed = parseReply(written);
      if (parsed === undefined)
        throw new Error(`${words[0]} would block, which is not allowed in finally`);
      return asText(parsed.reply);
    },
  });
}
