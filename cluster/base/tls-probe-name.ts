/**
 * ZooKeeper logs a failed TLS handshake without the client's address. Java logs this server name, because it is no valid
 * host name, so a reader of the log can tell Muster's probes from a failing application.
 */
export const tlsProbeName = 'muster_access_probe';
