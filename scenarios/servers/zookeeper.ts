/** ZooKeeper from Debian. `count` servers form one ensemble. */
import type { Server } from 'schism/stand-ins';

const JARS = `zookeeper zookeeper-jute slf4j-api slf4j-simple metrics-core snappy-java commons-io
  netty-handler netty-transport netty-common netty-buffer`
  .split(/\s+/)
  .map((name) => `/usr/share/java/${name}.jar`);
/** The optimising compiler costs more than it gains in runs this short. */
const FLAGS = ['-Xmx128m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];
const MAIN = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';

export const server: Server = {
  executables: ['/usr/bin/java'],
  install: 'apt-get install zookeeper',
  start: ({ host, hosts }) => ({
    args: [...FLAGS, '-cp', JARS.join(':'), MAIN, '/data/zoo.cfg'],
    files: {
      '/data/myid': String(hosts.indexOf(host) + 1),
      '/data/zoo.cfg': [
        'dataDir=/data\nclientPort=2181\nadmin.enableServer=false\npreAllocSize=64',
        'tickTime=500\ninitLimit=10\nsyncLimit=5\nsnapCount=50',
        ...hosts.map((one, i) => `server.${i + 1}=${one}:2888:3888`),
      ].join('\n'),
    },
    ready: [{ port: 2181, send: 'srvr', expect: /Mode: (?:leader|follower|standalone)/ }],
  }),
  hidesPeers: true,
  logLine: (line) => /(?:LEADING|FOLLOWING) - LEADER ELECTION TOOK.*/.exec(line)?.[0] ?? null,
};
