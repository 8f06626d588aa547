/** Gallery section for buttons and form controls. */

import { Trash2 } from 'lucide-react';
import { useState } from 'react';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { ConfirmPhrase } from '#renderer/ui/confirm-phrase.tsx';
import { ConfirmButtons } from '#renderer/ui/confirmation.tsx';
import { Field, Select, TextArea, TextInput } from '#renderer/ui/field.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { Switch } from '#renderer/ui/switch.tsx';

const tones = ['plain', 'primary', 'danger', 'quiet'] as const;

export function Controls() {
  const [on, setOn] = useState(true);
  const [confirmed, setConfirmed] = useState(0);
  return (
    <>
      <Panel title="Buttons">
        <div className="flex flex-wrap gap-2 p-3 pt-0">
          {tones.map((tone) => (
            <Button key={tone} tone={tone}>
              {tone}
            </Button>
          ))}
          {tones.map((tone) => (
            <Button key={tone} tone={tone} disabled>
              {tone}
            </Button>
          ))}
          <IconButton label="Delete">
            <Trash2 size="1rem" aria-hidden />
          </IconButton>
        </div>
      </Panel>
      <Panel title="Switches and checkboxes">
        <div className="flex flex-wrap gap-4 p-3 pt-0">
          <Switch label="Applies immediately" on={on} onChange={setOn} />
          <Switch label="Disabled switch" on={!on} disabled onChange={setOn} />
          <Checkbox label="Checked" checked={on} onChange={setOn} />
          <Checkbox label="Indeterminate" checked="some" onChange={setOn} />
          <Checkbox label="Disabled checkbox" checked={false} disabled onChange={setOn} />
        </div>
      </Panel>
      <Panel title="Fields">
        <div className="grid grid-cols-2 gap-3 p-3 pt-0">
          <Field label="Text" help="Help text." control={(ids) => <TextInput {...ids} />} />
          <Field
            label="Number"
            error="Not a number."
            control={(ids) => <TextInput {...ids} defaultValue="many" aria-invalid />}
          />
          <Field
            label="Select"
            control={(ids) => (
              <Select {...ids}>
                <option>first</option>
                <option>second</option>
              </Select>
            )}
          />
          <Field label="Text area" control={(ids) => <TextArea {...ids} rows={3} />} />
        </div>
      </Panel>
      <Panel title="Confirmation">
        <div className="px-3 pb-5">
          <ConfirmButtons
            action="Delete"
            onConfirm={() => setConfirmed(confirmed + 1)}
            onCancel={() => setConfirmed(0)}
          />
        </div>
      </Panel>
      <Panel title="Typed confirmation">
        <div className="p-3 pt-0">
          <ConfirmPhrase
            phrase="orders"
            request="Type orders to delete it"
            action={confirmed === 0 ? 'Delete' : `Deleted ${confirmed} times`}
            onConfirm={() => setConfirmed(confirmed + 1)}
          />
        </div>
      </Panel>
    </>
  );
}
