/** English messages for TLS credentials, logins and SSH tunnels. */
import { defineMessages } from '../message.ts';

export const accessMessages = defineMessages('access', {
  passphraseRequired: '{file} is encrypted and requires a passphrase.',
  wrongPassphrase: 'The passphrase for {file} is incorrect.',
  passphraseAdvice: 'Enter the passphrase and try again.',
  differentKeyPassword: 'The private key in {file} cannot be decrypted with the key store password.',
  differentKeyPasswordAdvice: 'Give the key the same password as the key store, as ZooKeeper requires.',
  unsupportedStore: '{file} uses {feature}, which Muster does not support.',
  conversionAdvice: 'Convert it and use the new file: {command}',
  invalidFile: '{file} is not a valid PEM, DER, PKCS12 or JKS file: {problem}.',
  noCertificate: '{file} contains no certificate.',
  noKey: '{file} contains no private key.',
  keyMismatch: 'No certificate in {file} matches the private key.',
  severalKeys: '{file} contains {count} private keys.',
  severalKeysAdvice: 'Export the client key to its own key store: {command}',
  fileAdvice:
    'Specify a key store, or a client certificate and its private key. A trust store holds CA certificates.',
  loginRejectedDetail: 'A rejected login is not retried.',
  loginRejectedAdvice:
    "Check the user, the password and the server's SASL configuration, then connect again.",
  pastedPassword: '{field} appears to contain a password, which a connection never stores.',
  pastedPasswordAdvice:
    'Remove the password, and give the user without a colon. Muster asks for the password, or reads MUSTER_PASSWORD.',
  fieldServers: 'The connection string',
  fieldName: 'The name',
  fieldSsh: 'The SSH destination',
  fieldAdminPorts: 'The AdminServer port',
  fieldUser: 'The login',
  fieldFile: 'The path of a file',
  invalidDestination:
    '"{destination}" is not an SSH destination. Use host, user@host or ssh://user@host:port.',
  tunnelFailed: 'Cannot open the SSH tunnel to {destination}: {problem}',
  tunnelDown: 'the SSH tunnel to {destination} is down',
  forwardFailed: '{destination} cannot connect to {server}: {problem}',
  notForwarded: 'the SSH tunnel is not open',
  sshMissing: 'ssh is not installed or not in PATH.',
  sshTimeout: 'ssh did not connect within {seconds} s.',
  sshExited: 'ssh exited with {status}.',
  sshPortInUse: 'A local port for the tunnel is in use.',
  sshHostKeyChanged: 'The host key has changed, so ssh has disabled port forwarding.',
  sshMissingAdvice: 'Install the OpenSSH client.',
  sshAuthenticationAdvice:
    'Muster cannot answer SSH prompts. Load your key with `ssh-add`, and check that `ssh {destination}` logs in without a prompt.',
  sshHostKeyAdvice:
    'Run `ssh {destination}` in a terminal and verify the host key. If it was replaced, update `known_hosts`.',
  sshNetworkAdvice: 'Check that `ssh {destination}` works in a terminal.',
});
