/** Describes a finding, with the name of its server or client. */

import { escapeControls } from '#base/command-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { diagnosisMessages as messages } from '#i18n/messages/diagnosis.en.ts';
import type { CauseFinding } from '../rules/cause-rule.ts';
import { rules } from '../rules/rules.ts';
import { serverText } from '../servers/names.ts';

export function findingText({ cause, variant, server, member, scope, values }: CauseFinding): DisplayText {
  const name =
    scope === 'client'
      ? messages.client({ name: escapeControls(server?.name ?? '') })
      : serverText(server, member, values['host']);
  return (variant.what ?? rules[cause].what)({ server: name }, values);
}
