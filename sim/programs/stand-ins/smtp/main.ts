/** Entry point of the mail server. The first argument holds its complete options, as JSON. */
import type { SmtpSettings } from './options.ts';
import { start } from './start.ts';

start(JSON.parse(process.argv[2] ?? '{}') as SmtpSettings);
