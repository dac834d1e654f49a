// Starts a Raft server on its transport.
import { Raft } from './raft.mjs';
import { connect } from './transports.mjs';

const raft = new Raft(connect((message) => raft.receive(message)));
