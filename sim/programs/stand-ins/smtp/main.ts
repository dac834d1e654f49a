/** A mail server as a program: its complete options are the first argument, as JSON. */
import type { SmtpSettings } from './options.ts';
import { start } from './start.ts';

start(JSON.parse(process.argv[2] ?? '{}') as SmtpSettings);
