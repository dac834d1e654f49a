/** Entry point of the HTTP stand-in. The first argument holds its routes, as JSON. */
import type { HttpSettings } from './options.ts';
import { start } from './start.ts';

start({
  port: 80,
  tls_port: null,
  routes: [],
  ...(JSON.parse(process.argv[2] ?? '{}') as Partial<HttpSettings>),
});
