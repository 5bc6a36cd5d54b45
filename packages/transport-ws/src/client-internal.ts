// The values that `lolraft/client` needs, without the code of a node. Only for other packages of lol, and not stable.
export { WsClientTransport } from './ws-client-transport.js';
