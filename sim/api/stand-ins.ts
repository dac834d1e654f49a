/** The public names of `schism/stand-ins`. */
export {
  etcd,
  http,
  mongodb,
  mqtt,
  mysql,
  nats,
  postgres,
  redis,
  s3,
  sentinel,
  smtp,
} from '../programs/stand-ins/index.ts';
export type {
  Exchange,
  Launch,
  Probe,
  Server,
  ServerNode,
  StandIn,
  StandInOf,
  ViewTools,
} from '../programs/stand-ins/index.ts';
