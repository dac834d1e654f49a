// Chooses the transport.
import * as http from './http.mjs';
import * as tcp from './tcp.mjs';
import * as udp from './udp.mjs';

export const { connect } = { http, tcp, udp }[process.env.TRANSPORT];
