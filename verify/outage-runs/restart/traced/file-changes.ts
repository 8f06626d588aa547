/** The ways in which a file that a start has read is changed. Each is a script that root runs, with the path in `f`. */

export interface StartInput {
  readonly kind: 'text' | 'binary' | 'link';
  /** Relative to the installation. */
  readonly path: string;
}

export interface FileChange {
  readonly name: string;
  readonly script: string;
  /** The start reads the same content as before. Another change may also leave the server working. */
  readonly isHarmless: boolean;
}

type Scripts = Readonly<Record<string, string>>;

/** A running JVM has its libraries and jars in memory mappings, so they are replaced as a package manager does it. */
const replace = (edit: string) => `cp -p "$f" "$f.new"; ${edit}; mv "$f.new" "$f"`;
const halve = (file: string) => `truncate -s $(($(stat -c %s "$f") / 2)) ${file}`;

const damagedFile: Scripts = {
  truncated: replace(halve('"$f.new"')),
  emptied: replace(': > "$f.new"'),
  overwritten: replace(`printf '%s\\n' ') not what it was (' | dd of="$f.new" conv=notrunc status=none`),
  unreadable: 'chown root "$f"; chmod go= "$f"',
  notExecutable: 'chmod a-x "$f"',
  removed: 'rm "$f"',
  linkedToNothing: 'ln -sf "$f.new" "$f"',
  linkedToTruncated: `cp -p "$f" "$f.new"; ${halve('"$f.new"')}; ln -sf "$f.new" "$f"`,
};
const sameFile: Scripts = {
  rewritten: replace('touch "$f.new"'),
  touched: 'touch "$f"',
  linkedToCopy: 'cp -p "$f" "$f.new"; ln -sf "$f.new" "$f"',
};
const commented = 'case $f in *.xml) echo "<!-- note -->" ;; *) printf "\\n# note\\n" ;; esac >> "$f"';
const switchTo = (create: string) => `${create}; ln -sfn "$f.new" "$f"`;

const byKind: Readonly<Record<StartInput['kind'], { harmful: Scripts; harmless: Scripts }>> = {
  binary: { harmful: damagedFile, harmless: sameFile },
  text: { harmful: damagedFile, harmless: { ...sameFile, commented } },
  link: {
    harmful: {
      removed: 'rm "$f"',
      linkedToNothing: switchTo(':'),
      linkedToEmptyFolder: switchTo('mkdir "$f.new"'),
      linkedToUnreadableCopy: switchTo('cp -a "$f/" "$f.new"; chmod go= "$f.new"'),
    },
    harmless: {
      rewritten: 'ln -sfn "$(readlink "$f")" "$f"',
      linkedToCopy: switchTo('cp -a "$f/" "$f.new"'),
    },
  },
};

export const changesOf = ({ kind }: StartInput): readonly FileChange[] =>
  Object.entries(byKind[kind]).flatMap(([effect, scripts]) =>
    Object.entries(scripts).map(([name, script]) => ({ name, script, isHarmless: effect === 'harmless' })),
  );
