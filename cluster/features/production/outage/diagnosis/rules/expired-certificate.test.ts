import { assert, expect, it } from 'vitest';
import { examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { create, first, log, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { issue } from '../testing/certificates.ts';
import { collected, epochs } from '../testing/collected.ts';
import { writeEvidence } from '../testing/outages.ts';
import { awaitingRenewedCertificate } from './expired-certificate.ts';

const files = { ...snapshot(0), ...log(create(first + 1, 1)), ...epochs('1', '1') };
const [expired, valid] = [issue('zk', { years: [2020, 2025] }).certificate, issue('zk').certificate];
const stored = (certificate: string) => `clientState=usable\nclientCertificates=${certificate}\n`;
const renewed = `${stored(valid)}clientChanged=yes\nservedCertificates=${expired}\n`;

async function examine(...facts: readonly string[]) {
  const modes = ['follower', 'follower', 'leader'] as const;
  const evidence = collected(
    modes.map((mode) => ({ files, mode })),
    { time: '2026-01-01T00:00:00Z' },
  );
  const results = facts.map((text, index) => {
    const name = `zk-${index + 1}/result.txt`;
    return [name, `${evidence[name]}${text}`];
  });
  const examined = await examinePaths([writeEvidence({ ...evidence, ...Object.fromEntries(results) })], {});
  assert(examined.ok);
  const { diagnosis, ensemble } = examined.value;
  return {
    cause: String(diagnosis.causes[0]?.what),
    risks: diagnosis.risks.map(({ what }) => what).join(' '),
    restart: awaitingRenewedCertificate(ensemble),
  };
}

it('names every server that still presents an expired certificate, and offers their restart', async () => {
  expect(await examine(renewed, stored(valid), renewed)).toEqual({
    cause: expect.stringMatching(
      /connect to zk-1, zk-3, because the certificate in use has expired.*2025-01-01/,
    ),
    risks: expect.stringMatching(/expired at 2025-01-01 00:00 UTC. The process still presents it/),
    restart: ['zk-1', 'zk-3'],
  });
});

it('offers no restart while a key store still has the expired certificate', async () => {
  expect(await examine(renewed, stored(expired))).toMatchObject({
    cause: expect.stringContaining('connect to zk-1, zk-2,'),
    restart: [],
  });
});

it('does not take a changed key store for the one in use', async () => {
  expect((await examine(`${stored(expired)}clientChanged=yes\n`)).cause).not.toContain('expired');
});

it('counts an expired authority in the presented chain, but not an expired root', async () => {
  const root = issue('root', { years: [2020, 2024] });
  const middle = issue('middle', { issuer: root, isAuthority: true, years: [2020, 2025] });
  const causeWith = async (issuer: typeof root) =>
    (await examine(stored(`${issue('zk', { issuer }).certificate} ${issuer.certificate}`))).cause;
  expect(await causeWith(middle)).toContain('expired at 2025-01-01');
  expect(await causeWith(root)).not.toContain('expired');
});
