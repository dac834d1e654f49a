/** Whether these tests can run: they need a Postgres server that Schism can drive. */
import {
  findInstallation,
  HOW_TO_INSTALL,
} from '../../../sim/programs/stand-ins/postgres/host/installation.ts';

const installation = findInstallation(process.env['SCHISM_POSTGRES'] || undefined);
export const hasServer = typeof installation !== 'string';

if (typeof installation === 'string') {
  console.log(`NOTICE: ${installation}, so the tests of SQL are skipped; ${HOW_TO_INSTALL}`);
}
