# Finds a volume that the host is configured to mount on the way to a data folder, and that is not mounted.

system_folder=/etc mount_table=/proc/self/mountinfo

# Prints each mount point in fstab and in systemd's mount units, and after a tab its source if fstab gives one.
# A point can be a link. It is followed only as far as the first mount that is not among these paths, and so not on the way.
configured_mounts() {
  answering_mounts=$newline$1$newline doubtful_mounts=$mounted silent_mounts=$mounted$newline
  {
    sed -En "s|^[[:space:]]*([^#[:space:]]+)[[:space:]]+(/[^[:space:]]*).*|\\2$tab\\1|p" "$system_folder/fstab" | sed 's/\\040/ /g'
    for mount_unit in "$system_folder"/systemd/system/*.mount "$system_folder"/systemd/system/*/*.mount; do
      sed -En 's|^[[:space:]]*Where[[:space:]]*=[[:space:]]*(/.*[^[:space:]])[[:space:]]*$|\1|p' "$mount_unit"
    done
  } | while IFS=$tab read -r point origin; do
    if path_parts "$point" >/dev/null; then point=$visited; fi
    printf '%s\t%s\n' "${point%/}" "$origin"
  done
} 2>/dev/null

# first_unmounted PATH [DEPTH]. A mount further down the path holds the data, whatever is missing above it. A bind mount
# is only as good as the volume that has its source.
first_unmounted() {
  path_parts "$1" | {
    absent= origin=
    while IFS= read -r part; do
      case $mounted$newline in
        *"$newline$part$newline"*)
          absent= origin=
          case $configured in *"$newline$part$tab/"*) origin=${configured##*"$newline$part$tab"} ;; esac
          ;;
        *) case $configured in *"$newline$part$tab"*) absent=$part ;; esac ;;
      esac
    done
    origin=${origin%%"$newline"*}
    if [ -n "$absent" ]; then printf '%s\n' "$absent"
    elif answers "$origin" && [ -d "$origin" ] && [ "${2:-0}" -lt 3 ]; then first_unmounted "$origin" $((${2:-0} + 1)); fi
  }
}

# unmounted_volumes FOLDER... prints nothing on a system without the kernel's list of mounts.
unmounted_volumes() (
  tab=$(printf '\t')
  mounted=$newline$(cut -d ' ' -f 5 "$mount_table" 2>/dev/null | sed 's/\\040/ /g')
  [ "$mounted" != "$newline" ] || return 0
  configured=$newline$(configured_mounts "$(for folder; do path_parts "$folder/version-2"; done)")
  for folder; do first_unmounted "$folder/version-2"; done
)
