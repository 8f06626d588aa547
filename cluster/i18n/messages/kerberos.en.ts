/** English messages for Kerberos logins. */
import { defineMessages } from '../message.ts';

export const kerberosMessages = defineMessages('kerberos', {
  noTicket: 'there is no Kerberos ticket in {cache}',
  otherPrincipal: 'the Kerberos ticket in {cache} is that of {actual}, not of {principal}',
  defaultCache: 'the default ticket cache',
  unsupportedCache:
    'the ticket cache {cache} needs a GSS-API library, which Java did not find; install it, or set KRB5CCNAME=FILE:PATH',
  noTicketAdvice:
    'Run `kinit`, and check with `klist` that it shows a ticket in the environment in which Muster runs.',
  ticketExpired: 'the Kerberos ticket in {cache} has expired',
  ticketExpiredAdvice:
    'Run `kinit` again, or give the connection a keytab. An open console then reconnects by itself.',
  clockSkew: 'the clocks of this computer and the Kerberos KDC differ too much',
  clockSkewAdvice: 'Synchronize the clocks. By default, Kerberos allows a difference of five minutes.',
  unknownService: 'the KDC does not know the service principal {service}',
  unknownServiceAdvice:
    "Connect with the host name in the server's principal, or set its service name or whole principal with `--kerberos-service`.",
  ticketRejected: 'the server rejected the Kerberos ticket for {service}',
  ticketRejectedAdvice:
    "Check that this is the principal in the server's JAAS file (`--kerberos-service`), that the server's keytab is current, and that its clock is right. Its log gives the reason.",
  keytabUnusable: 'the keytab {keytab} cannot be read, or has no key for {principal}',
  keytabRejected: 'the KDC rejected the keytab of {principal} ({problem})',
  notConfigured: 'the server has no SASL configuration',
  failed: 'the Kerberos login failed: {problem}',
  noJava: 'Kerberos needs a JDK of Java 11 or later: {problem}',
  javaEnded: 'Java ended unexpectedly: {output}',
  startTimeout: 'Java did not start within {seconds} s',
  timeout: 'no answer from the KDC within {seconds} s',
  otherAdvice:
    'Check that `kinit` and `kvno` work on this computer, with the same KRB5_CONFIG, and that JAVA_HOME names a JDK.',
  principalRequired: 'A keytab needs the principal whose key it has.',
});
