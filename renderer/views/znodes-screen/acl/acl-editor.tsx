/** ACL editor with one row per identity and a checkbox per permission. */
import { Plus, Trash2 } from 'lucide-react';
import { permissionBits, permissionNames } from '#api/tree/acl.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Select, TextInput } from '#renderer/ui/field.tsx';
import {
  type AclRow,
  newRow,
  type Preset,
  presetRows,
  presets,
  rowProblem,
  type Scheme,
  schemes,
} from './acl-draft.ts';

export const permissionLabels = {
  read: 'acl.read',
  write: 'acl.write',
  create: 'acl.create',
  delete: 'acl.delete',
  admin: 'acl.admin',
} as const satisfies Record<keyof typeof permissionBits, LabelKey>;

const schemeLabels = {
  world: 'acl.world',
  auth: 'acl.auth',
  digest: 'acl.digest',
  ip: 'acl.ip',
  sasl: 'acl.sasl',
  x509: 'acl.x509',
} as const satisfies Record<Scheme, LabelKey>;

const presetLabels = {
  open: 'acl.presetOpen',
  readable: 'acl.presetReadable',
  own: 'acl.presetOwn',
  readOnly: 'acl.presetReadOnly',
} as const satisfies Record<Preset, LabelKey>;
const presetNames = Object.keys(presets) as readonly Preset[];

export function AclEditor(props: {
  readonly rows: readonly AclRow[];
  readonly onChange: (rows: readonly AclRow[]) => void;
}) {
  const t = useTranslate();
  const { rows, onChange } = props;
  const change = (key: number, patch: Partial<AclRow>) =>
    onChange(rows.map((row) => (row.key === key ? { ...row, ...patch } : row)));
  return (
    <div className="flex flex-col gap-2">
      <ul className="flex flex-col gap-2">
        {rows.map((row, index) => (
          <li key={row.key}>
            <fieldset
              aria-label={t('acl.entry', { number: index + 1 })}
              className="flex flex-col gap-1.5 rounded-md border border-line p-2"
            >
              <div className="flex flex-wrap items-center gap-1.5">
                <Select
                  aria-label={t('acl.scheme')}
                  value={row.scheme}
                  onChange={({ target }) => {
                    const scheme = schemes.find((candidate) => candidate === target.value) ?? row.scheme;
                    change(row.key, { scheme, id: '', hash: null, password: '' });
                  }}
                >
                  {schemes.map((scheme) => (
                    <option key={scheme} value={scheme}>
                      {t(schemeLabels[scheme])}
                    </option>
                  ))}
                  {!schemes.some((scheme) => scheme === row.scheme) && <option>{row.scheme}</option>}
                </Select>
                <IdentityFields row={row} onChange={(patch) => change(row.key, patch)} />
                <IconButton
                  label={t('acl.remove')}
                  disabled={rows.length === 1}
                  className="ml-auto"
                  onClick={() => onChange(rows.filter(({ key }) => key !== row.key))}
                >
                  <Trash2 size="0.875rem" aria-hidden />
                </IconButton>
              </div>
              <PermissionBoxes row={row} onChange={(permissions) => change(row.key, { permissions })} />
            </fieldset>
          </li>
        ))}
      </ul>
      <div className="flex flex-wrap items-center gap-2">
        <Button icon={<Plus size="0.875rem" aria-hidden />} onClick={() => onChange([...rows, newRow(rows)])}>
          {t('acl.add')}
        </Button>
        <Select
          aria-label={t('acl.preset')}
          value=""
          onChange={({ target }) => {
            const preset = presetNames.find((candidate) => candidate === target.value);
            if (preset !== undefined) onChange(presetRows(preset));
          }}
        >
          <option value="">{t('acl.preset')}</option>
          {presetNames.map((preset) => (
            <option key={preset} value={preset}>
              {t(presetLabels[preset])}
            </option>
          ))}
        </Select>
      </div>
    </div>
  );
}

const placeholders: Readonly<Record<string, string>> = {
  ip: '10.0.0.0/8',
  sasl: 'kafka/host@REALM',
  x509: 'CN=client,O=example',
};

function IdentityFields(props: {
  readonly row: AclRow;
  readonly onChange: (patch: Partial<AclRow>) => void;
}) {
  const t = useTranslate();
  const { row, onChange } = props;
  const { scheme } = row;
  const problem = rowProblem(row);
  if (scheme === 'world') return <span className="font-mono text-xs text-ink-3">world:anyone</span>;
  if (scheme === 'auth') return <span className="text-xs text-ink-3">{t('acl.authHelp')}</span>;
  if (scheme !== 'digest')
    return (
      <TextInput
        aria-label={t('acl.id')}
        aria-invalid={problem === 'id'}
        placeholder={placeholders[scheme]}
        value={row.id}
        onChange={({ target }) => onChange({ id: target.value })}
        className="w-48 grow font-mono text-xs"
      />
    );
  return (
    <>
      <TextInput
        aria-label={t('acl.user')}
        aria-invalid={problem === 'id'}
        placeholder={t('acl.user')}
        value={row.id}
        // The hash covers the user name, so changing the name requires a new password.
        onChange={({ target }) => onChange({ id: target.value, hash: null })}
        className="w-28 grow font-mono text-xs"
      />
      <TextInput
        type="password"
        aria-label={t('acl.password')}
        aria-invalid={problem === 'password'}
        placeholder={row.hash === null ? t('acl.password') : t('acl.passwordKept')}
        autoComplete="new-password"
        value={row.password}
        onChange={({ target }) => onChange({ password: target.value })}
        className="w-32 grow"
      />
    </>
  );
}

function PermissionBoxes(props: { readonly row: AclRow; readonly onChange: (permissions: number) => void }) {
  const t = useTranslate();
  const { permissions } = props.row;
  return (
    <div className="flex flex-wrap gap-x-4 gap-y-1">
      {permissionNames.map((name) => {
        const bit = permissionBits[name];
        const isGranted = (permissions & bit) !== 0;
        return (
          <Checkbox
            key={name}
            label={t(permissionLabels[name])}
            checked={isGranted}
            onChange={(on) => props.onChange(on ? permissions | bit : permissions & ~bit)}
          />
        );
      })}
    </div>
  );
}
