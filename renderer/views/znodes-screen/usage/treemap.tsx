/** The children of a subtree as tiles whose areas are their sizes. A tile also outlines its own children. */

import { TriangleAlert } from 'lucide-react';
import { type KeyboardEvent, useRef, useState } from 'react';
import type { SubtreeUsage, TreeUsage } from '#api/tree/tree-usage.ts';
import { escapeControls } from '#base/command-text.ts';
import { isWithin, parentPath } from '#base/path.ts';
import { baseName } from '#renderer/format/znode-path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { layOutTreemap, type Rectangle } from './treemap-layout.ts';

/** The layout has the usual proportions of the element, and is scaled to its actual size. */
const canvas: Rectangle = { left: 0, top: 0, width: 792, height: 192 };
/** Smaller children are too small to click, and are merged into one tile. */
const tileShareMin = 0.004;
const keySteps: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
  End: Number.POSITIVE_INFINITY,
  Home: Number.NEGATIVE_INFINITY,
};

interface Props {
  readonly usage: TreeUsage;
  readonly subtree: SubtreeUsage;
  readonly onChoose: (path: string) => void;
}

/** Arrow keys move between the tiles in order of size. */
export function Treemap({ usage, subtree, onChoose }: Props) {
  const t = useTranslate();
  const { bytes } = useFormats();
  const group = useRef<HTMLFieldSetElement>(null);
  const [active, setActive] = useState(0);
  const { children, rest } = tilesOf(usage, subtree, canvas);
  const move = (event: KeyboardEvent) => {
    const step = keySteps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const next = Math.max(0, Math.min(children.length - 1, active + step));
    group.current?.querySelectorAll('button')[next]?.focus();
  };
  const restLabel = t(subtree.znodes === 1 && !subtree.isPartial ? 'usage.ownData' : 'usage.rest');
  return (
    <fieldset
      ref={group}
      aria-label={t('usage.treemap', { path: subtree.path })}
      onKeyDown={move}
      className="relative h-48 min-w-0 overflow-hidden rounded-md"
    >
      {children.map(({ child, area }, index) => (
        <Tile
          key={child.path}
          usage={usage}
          subtree={child}
          area={area}
          color={`var(--term-${index % 8})`}
          isActive={index === active}
          onFocus={() => setActive(index)}
          onChoose={onChoose}
        />
      ))}
      <div
        title={`${restLabel}: ${bytes(rest.bytes)}`}
        style={placement(rest.area, canvas)}
        className="absolute overflow-hidden border border-surface bg-sunken text-xs text-ink-2"
      >
        <p className={hasRoom(rest.area) ? 'px-1.5 py-1' : 'sr-only'}>
          {restLabel} <span className="whitespace-nowrap">{bytes(rest.bytes)}</span>
        </p>
      </div>
    </fieldset>
  );
}

function Tile(
  props: Props & {
    readonly area: Rectangle;
    readonly color: string;
    readonly isActive: boolean;
    readonly onFocus: () => void;
  },
) {
  const t = useTranslate();
  const { bytes } = useFormats();
  const { usage, subtree, area } = props;
  const isOverLimit = [...usage.values, ...usage.childLists].some(
    ({ path, shareOfLimit }) => shareOfLimit > 1 && isWithin(path, subtree.path),
  );
  const size = `${subtree.isPartial ? '≥ ' : ''}${bytes(subtree.bytes)}`;
  const summary = t('usage.tile', { path: subtree.path, size, count: subtree.znodes });
  const label = isOverLimit ? t('usage.tileOverLimit', { summary }) : summary;
  const inner = { left: 0, top: 0, width: area.width, height: area.height - 40 };
  const tint = (percent: number) => `color-mix(in srgb, ${props.color} ${percent}%, var(--surface))`;
  return (
    <button
      type="button"
      title={label}
      tabIndex={props.isActive ? 0 : -1}
      onFocus={props.onFocus}
      onClick={() => props.onChoose(subtree.path)}
      style={{ ...placement(area, canvas), background: tint(22) }}
      className="absolute flex flex-col overflow-hidden border border-surface text-left text-xs -outline-offset-2 hover:brightness-95"
    >
      <span className="sr-only">{label}</span>
      <span
        aria-hidden
        className={classNames('flex w-full items-center gap-1 px-1.5 pt-1', !hasRoom(area) && 'px-0.5')}
      >
        {isOverLimit && <TriangleAlert size="0.875rem" className="shrink-0 text-bad" aria-hidden />}
        {hasRoom(area) && (
          <span className="truncate font-medium">{escapeControls(baseName(subtree.path))}</span>
        )}
      </span>
      {hasRoom(area) && (
        <span aria-hidden className="w-full truncate px-1.5 text-ink-2">
          {size}
        </span>
      )}
      {inner.height > 16 && hasRoom(area) && (
        <span aria-hidden className="relative m-1 mt-0 grow self-stretch">
          {tilesOf(usage, subtree, inner).children.map(({ child, area: part }) => (
            <span
              key={child.path}
              style={{ ...placement(part, inner), background: tint(42), borderColor: tint(22) }}
              className="absolute truncate border text-2xs"
            >
              {hasRoom(part) && <span className="px-1">{escapeControls(baseName(child.path))}</span>}
            </span>
          ))}
        </span>
      )}
    </button>
  );
}

/** `rest` is the znode itself with its small, unlisted and unreadable children. */
function tilesOf({ subtrees }: TreeUsage, parent: SubtreeUsage, area: Rectangle) {
  const shown = subtrees.filter(
    ({ path, bytes }) => parentPath(path) === parent.path && bytes >= parent.bytes * tileShareMin,
  );
  const restBytes = shown.reduce((rest, { bytes }) => rest - bytes, parent.bytes);
  const areas = layOutTreemap([...shown.map(({ bytes }) => bytes), restBytes], area);
  return {
    children: shown.map((child, index) => ({ child, area: areas[index] ?? area })),
    rest: { bytes: restBytes, area: areas.at(-1) ?? area },
  };
}

function hasRoom({ width, height }: Rectangle): boolean {
  return width >= 44 && height >= 22;
}

function placement({ left, top, width, height }: Rectangle, within: Rectangle) {
  const percent = (length: number, whole: number) => `${(100 * length) / whole}%`;
  return {
    left: percent(left, within.width),
    top: percent(top, within.height),
    width: percent(width, within.width),
    height: percent(height, within.height),
  };
}
