/** ZooKeeper from Debian. `count` servers form one ensemble. */
import type { Server } from 'schism/stand-ins';

const JARS = ['zookeeper', 'slf4j-simple'].map((name) => `/usr/share/java/${name}.jar`);
const MAIN = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';

export const server: Server = {
  executables: ['/usr/bin/java'],
  install: 'apt-get install zookeeper',
  start: ({ host, hosts }) => ({
    args: ['-Xmx128m', '-XX:+UseSerialGC', '-cp', JARS.join(':'), MAIN, '/data/zoo.cfg'],
    files: {
      '/data/myid': String(hosts.indexOf(host) + 1),
      '/data/zoo.cfg': [
        'dataDir=/data\nclientPort=2181\nadmin.enableServer=false\npreAllocSize=64',
        'tickTime=500\ninitLimit=10\nsyncLimit=5',
        ...hosts.map((one, i) => `server.${i + 1}=${one}:2888:3888`),
      ].join('\n'),
    },
    ready: [{ port: 2181, send: 'srvr', expect: /Mode: (?:leader|follower|standalone)/ }],
  }),
};
