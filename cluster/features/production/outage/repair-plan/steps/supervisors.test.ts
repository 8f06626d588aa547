import { expect, it } from 'vitest';
import { deployments } from '../deployments.ts';
import { sampleMember } from '../testing/sample-situation.ts';
import { supervisorFor } from './supervisors.ts';

it("does not use Kafka's stop script on a host with several servers, because it stops them all", () => {
  const site = { ...sampleMember(1).site, deployment: deployments.kafka, home: '/opt/kafka' };
  const stopOn = (sharesHost: boolean) => supervisorFor({ ...site, sharesHost }).stop.command ?? '';
  expect(stopOn(false)).toContain('zookeeper-server-stop.sh');
  expect(stopOn(true)).not.toContain('zookeeper-server-stop.sh');
});
