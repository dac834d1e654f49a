import { startWebsocketServer } from 'rxdb/plugins/replication-websocket';
import { createDatabase } from './database.js';

startWebsocketServer({ database: await createDatabase(), port: Number(process.env.PORT ?? 8080) });
