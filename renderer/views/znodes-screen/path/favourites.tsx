/** Menu of favourite and recent paths, and the button that edits a favourite. */

import { Clock, History, Star } from 'lucide-react';
import { useState } from 'react';
import { escapeControls } from '#base/command-text.ts';
import { baseName } from '#renderer/format/znode-path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { setFavourite } from '#renderer/store/places.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { Menu, MenuHeading, MenuItem } from '#renderer/ui/menu.tsx';
import { Popover } from '#renderer/ui/popover.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

export function FavouritesMenu() {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { favourites, recent } = useSelect((state) => state.places);
  const isEmpty = favourites.length === 0 && recent.length === 0;
  return (
    <Menu
      trigger={
        <IconButton label={t('path.places')}>
          <History size="0.875rem" aria-hidden />
        </IconButton>
      }
    >
      {isEmpty && <MenuHeading>{t('path.noPlaces')}</MenuHeading>}
      {favourites.length > 0 && <MenuHeading>{t('path.favourites')}</MenuHeading>}
      {favourites.map(({ path, name }) => (
        <MenuItem
          key={path}
          icon={<Star size="0.875rem" aria-hidden />}
          label={escapeControls(name)}
          hint={truncatePath(path)}
          onSelect={() => navigate({ screen: 'znodes', path })}
        />
      ))}
      {recent.length > 0 && <MenuHeading>{t('path.recent')}</MenuHeading>}
      {recent.map((path) => (
        <MenuItem
          key={path}
          icon={<Clock size="0.875rem" aria-hidden />}
          label={truncatePath(path)}
          onSelect={() => navigate({ screen: 'znodes', path })}
        />
      ))}
    </Menu>
  );
}

export function FavouriteButton({ path }: { readonly path: string }) {
  const t = useTranslate();
  const places = useSelect((state) => state.places);
  const favourite = places.favourites.find((candidate) => candidate.path === path);
  const label = t(favourite === undefined ? 'tree.star' : 'path.starred');
  return (
    <Popover
      label={label}
      trigger={
        <IconButton label={label}>
          <Star
            size="0.875rem"
            className={favourite === undefined ? '' : 'fill-current text-warn'}
            aria-hidden
          />
        </IconButton>
      }
    >
      <FavouriteForm key={path} path={path} name={favourite?.name ?? null} />
    </Popover>
  );
}

function FavouriteForm({ path, name }: { readonly path: string; readonly name: string | null }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const places = useSelect((state) => state.places);
  const [input, setInput] = useState(name ?? baseName(path));
  const [saved, setSaved] = useState(false);
  return (
    <form
      className="flex flex-col gap-2"
      onSubmit={(event) => {
        event.preventDefault();
        dispatch({
          kind: 'places.changed',
          places: setFavourite(places, path, input.trim() || baseName(path)),
        });
        setSaved(true);
      }}
    >
      <Field
        label={t('path.name')}
        help={escapeControls(path)}
        control={(ids) => (
          <TextInput {...ids} autoFocus value={input} onChange={({ target }) => setInput(target.value)} />
        )}
      />
      <div className="flex items-center justify-end gap-2">
        {saved && name !== null && (
          <span role="status" className="mr-auto text-ok">
            {t('path.saved')}
          </span>
        )}
        {name !== null && (
          <Button
            onClick={() => {
              dispatch({ kind: 'places.changed', places: setFavourite(places, path, null) });
              setSaved(false);
            }}
          >
            {t('tree.unstar')}
          </Button>
        )}
        <Button type="submit" tone="primary">
          {t('path.save')}
        </Button>
      </div>
    </form>
  );
}

/** Keeps the end of the path, which is the most specific part. */
function truncatePath(path: string): string {
  return escapeControls(path.length > 48 ? `…${path.slice(-47)}` : path);
}
