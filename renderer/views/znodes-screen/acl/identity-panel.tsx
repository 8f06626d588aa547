/** Shows the identities of the console session, with login and logout controls. */
import { KeyRound, LogOut, ShieldCheck } from 'lucide-react';
import { useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { TextInput } from '#renderer/ui/field.tsx';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useQuery } from '../../shared/commands/use-query.ts';

export function IdentityPanel(props: {
  /** Called after a login or logout. */
  readonly onChange: () => void;
}) {
  const t = useTranslate();
  const { query, refetch } = useQuery('identity.read', {});
  const add = useCommand('identity.add');
  const forget = useCommand('identity.forget');
  const [user, setUser] = useState('');
  const [password, setPassword] = useState('');
  const canActAsOwner = useCan('owner');
  const identities = query.last?.value.identities ?? [];
  const authenticated = identities.filter(({ scheme }) => scheme !== 'ip');
  const isOwner = authenticated.some(({ scheme }) => scheme === 'super');
  const isBusy = add.state.kind === 'running' || forget.state.kind === 'running';
  const handleChange = () => {
    refetch();
    props.onChange();
  };
  const logIn = async () => {
    const added = await add.send({ identity: { kind: 'digest', user, password } });
    if (!added.ok) return;
    setPassword('');
    handleChange();
  };
  return (
    <section aria-label={t('identity.title')} className="flex flex-col gap-2 rounded-md bg-sunken p-3">
      <p role="status" className="text-sm">
        {isOwner
          ? t('identity.owner')
          : authenticated.length === 0
            ? t('identity.anonymous')
            : t('identity.loggedIn', {
                who: authenticated.map(({ scheme, id }) => `${scheme}:${id}`).join(', '),
              })}
      </p>
      <form
        className="flex flex-wrap items-center gap-1.5"
        onSubmit={(event) => {
          event.preventDefault();
          if (user !== '') void logIn();
        }}
      >
        <TextInput
          aria-label={t('acl.user')}
          placeholder={t('acl.user')}
          value={user}
          onChange={({ target }) => setUser(target.value)}
          className="w-28 font-mono text-xs"
        />
        <TextInput
          type="password"
          aria-label={t('acl.password')}
          placeholder={t('acl.password')}
          value={password}
          onChange={({ target }) => setPassword(target.value)}
          className="w-32"
        />
        <Button
          type="submit"
          disabled={user === '' || isBusy}
          icon={<KeyRound size="0.875rem" aria-hidden />}
        >
          {t('identity.logIn')}
        </Button>
        {canActAsOwner && !isOwner && (
          <Button
            disabled={isBusy}
            icon={<ShieldCheck size="0.875rem" aria-hidden />}
            onClick={() =>
              void add
                .send({ identity: { kind: 'owner' } })
                .then(({ ok }) => (ok ? handleChange() : undefined))
            }
          >
            {t('identity.actAsOwner')}
          </Button>
        )}
        {authenticated.length > 0 && (
          <Button
            disabled={isBusy}
            icon={<LogOut size="0.875rem" aria-hidden />}
            onClick={() => void forget.send({}).then(handleChange)}
          >
            {t('identity.logOut')}
          </Button>
        )}
      </form>
      <CommandError state={add.state} />
      <p className="text-xs text-ink-3">{t('identity.help')}</p>
    </section>
  );
}
