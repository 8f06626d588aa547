/** Checks the variables of one container against what its image and ZooKeeper accept. */
import { containerMessages as messages } from '../../../../i18n/messages/container.en.ts';
import { fixMessages } from '../../../../i18n/messages/fix.en.ts';
import { reusedPortLines, serverLines } from '../rules/deductions.ts';
import { invalidSettings } from '../rules/invalid-settings.ts';
import { versionOf } from '../servers/queries.ts';
import type { ContainerCheck } from './container-check.ts';
import { images, namedImage, variablesOf } from './images.ts';
import { type DeclaredServer, isYes, variableLine } from './translate.ts';

const effect = ['invalidConfiguration', 'startup'] as const;

const isRelease34 = (server: DeclaredServer): boolean => /^3\.4\b/.test(versionOf(server) ?? '');

export const hasMalformedList = (server: DeclaredServer): boolean =>
  server.strayEntries.length > 0 ||
  invalidSettings(server).some((setting) => setting.server !== null) ||
  (isRelease34(server) && serverLines(server).some(({ value }) => value.includes(';')));

export const variableChecks: Readonly<Record<string, ContainerCheck>> = {
  missingVariable: {
    effect,
    find({ container, image, hasDefaults, listed }) {
      if (!hasDefaults) return null;
      const isSet = (name: string) =>
        container.variables.has(name) &&
        (image.name !== 'bitnami' || isYes(container.variables.get(name)?.value ?? 'yes'));
      const needsId = image.defaultId === undefined && Boolean(listed?.all.length);
      const [variable] = [image.required, needsId ? [image.idVariable] : []].flatMap((names) =>
        names.some(isSet) ? [] : names,
      );
      if (variable === undefined) return null;
      const fix =
        image.name === 'bitnami' ? fixMessages.anonymousLogin : messages.missingVariable({ variable });
      return { fix, evidence: [variableLine(container, variable)] };
    },
  },
  malformedList: {
    effect,
    find(server) {
      const { serversVariable: variable, example, name } = server.image;
      if (!hasMalformedList(server)) return null;
      const isOld = isRelease34(server);
      return {
        fix: messages.malformedList({ variable, example: isOld ? example.replaceAll(';2181', '') : example }),
        evidence: [variableLine(server.container, variable)],
        // Bitnami's images of that release had other entry points.
        isUncertain: isOld && name === 'bitnami',
      };
    },
  },
  invalidValue: {
    effect,
    find(server) {
      const { container, image, id } = server;
      const hasInvalidId =
        id === null &&
        Boolean(container.variables.get(image.idVariable)?.value) &&
        serverLines(server).length > 1;
      const line = hasInvalidId
        ? variableLine(container, image.idVariable)
        : invalidSettings(server).find((setting) => setting.server === null);
      if (line === undefined) return null;
      const fix = line.text.includes('tcp://')
        ? fixMessages.serviceVariable
        : messages.invalidValue({ variable: line.text.split(':')[0] });
      return { fix, evidence: [line] };
    },
  },
  reusedPort: {
    effect,
    find(server) {
      const evidence = reusedPortLines(server);
      return evidence.length === 0
        ? null
        : { fix: messages.reusedPort({ variable: server.image.serversVariable }), evidence };
    },
  },
  noClientPort: {
    effect: ['invalidConfiguration', 'request'],
    find(server) {
      const { container, image, settings, hasDefaults } = server;
      const lines = serverLines(server).filter((line) => server.id === null || line.server?.id === server.id);
      const hasPort =
        settings.has('clientPort') ||
        settings.has('secureClientPort') ||
        lines.some((line) => line.server?.client);
      if (
        image.name !== 'official' ||
        isRelease34(server) ||
        lines.length === 0 ||
        hasPort ||
        hasMalformedList(server)
      )
        return null;
      const isUncertain = !hasDefaults || container.variables.get('ZOO_CFG_EXTRA')?.value === null;
      return {
        fix: messages.noClientPort,
        evidence: [variableLine(container, image.serversVariable)],
        isUncertain,
      };
    },
  },
  otherImageVariable: {
    find({ container, image }) {
      if (namedImage(container) === undefined || !container.isComplete) return null;
      const [problem = null] = [...variablesOf(image)].flatMap(([setting, own]) => {
        const variable = images
          .map((other) => variablesOf(other).get(setting) ?? '')
          .find((name) => container.variables.has(name));
        return variable === undefined || container.variables.has(own)
          ? []
          : {
              fix: messages.otherImageVariable({ variable, own }),
              evidence: [variableLine(container, variable)],
            };
      });
      return problem;
    },
  },
  ignoredVariable: {
    find({ container, image, hasMountedConfiguration }) {
      const variable = [...variablesOf(image).values()].find(
        (name) => name !== image.idVariable && !name.endsWith('_DIR') && container.variables.has(name),
      );
      return hasMountedConfiguration && variable !== undefined
        ? { fix: messages.ignoredVariable({ variable }), evidence: [variableLine(container, variable)] }
        : null;
    },
  },
};
