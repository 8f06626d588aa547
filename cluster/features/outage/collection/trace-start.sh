# shellcheck shell=bash
# shellcheck disable=SC2015,SC2016,SC2294 # It evaluates the commands that it inspects, and ends if any test of a list fails.
# Follows a server's start command up to its Java command, without starting the server or changing a file.
#
# Bash runs the start scripts, and a DEBUG trap inspects each command first. Assignments, tests and the programs in
# `_m_is_read_only` run. A script is followed in the same way. Any other command ends the trace before it runs.
# All names begin with `_m_`, because the scripts share this shell.
#
# `_m_source` holds this text. The arguments are `command` or `unit`, and the words of the start. Each result is a
# line `@muster KIND VALUE`:
#   read     a script that the start reads
#   created  a folder that it would create
#   java, directory, argument, classpath    the Java command
#   daemon   the start goes on after it, and then returns
#   end      the start does not return
#   opaque   a command that cannot be followed, so the start is unknown
#   failed   the start would fail. Without a value, the last output of the scripts says why

_m_report() { builtin printf '\n@muster %s %s\n' "$1" "${2-}" >&19; }

# Also ends the scripts that have called this one.
_m_finish() {
  _m_report "$@"
  local IFS=' '
  # shellcheck disable=SC2086 # This is a list.
  builtin kill -KILL $_m_shells "$BASHPID"
}

# Sets _m_masked to the text with `_` in place of each character that is quoted or belongs to a substitution.
_m_mask() {
  local _m_rest=$1 _m_open='' _m_plain _m_token
  _m_masked=''
  while _m_plain=${_m_rest%%[\\\'\"\`\$\(\)\}]*} && _m_rest=${_m_rest:${#_m_plain}}; do
    if [[ $_m_open ]]; then _m_masked+=${_m_plain//?/_}; else _m_masked+=$_m_plain; fi
    [[ $_m_rest ]] || break
    _m_token=${_m_rest:0:1}
    case ${_m_open: -1}:$_m_rest in
      \':\'* | \`:\`* | \":\"* | \(:\)* | \{:\}*) _m_open=${_m_open%?} ;;
      \':*) ;;
      *) case $_m_rest in \\*) _m_token=${_m_rest:0:2} ;; esac
        case ${_m_open: -1}:${_m_rest:0:2} in
          \`:* | *:\\?) ;;
          *:\$\( | *:\$\{) _m_token=${_m_rest:0:2} _m_open+=${_m_rest:1:1} ;;
          \":[\'\(\)]* | \{:[\(\)]*) ;;
          :\)*) return 1 ;;
          *) case $_m_token in [\'\"\`\(]) _m_open+=$_m_token ;; esac ;;
        esac ;;
    esac
    _m_masked+=${_m_token//?/_} _m_rest=${_m_rest:${#_m_token}}
  done
  [[ ! $_m_open ]]
}

# The trap is off during its own commands, so it may expand only a text that runs nothing but `dirname` of the script.
_m_is_inert() {
  local _m_text=$1 _m_known
  for _m_known in '"$0"' '$0' '"${0}"' '"${BASH_SOURCE[0]}"'; do
    _m_text=${_m_text//"\$(dirname $_m_known)"/} && _m_text=${_m_text//"\`dirname $_m_known\`"/}
  done
  [[ $_m_text != *\$\(* && $_m_text != *\`* && $_m_text != *[\<\>]\(* ]]
}

# Splits a command into _m_words, and into _m_outputs for the files to which it redirects.
_m_split() {
  local _m_text=$1 _m_word _m_shape _m_operator=''
  _m_words=() _m_outputs=()
  _m_mask "$_m_text" || return
  while [[ $_m_masked ]]; do
    _m_shape=${_m_masked%%[[:space:]]*}
    _m_word=${_m_text:0:${#_m_shape}} _m_text=${_m_text:${#_m_shape}+1} _m_masked=${_m_masked:${#_m_shape}+1}
    # Bash prints a space after each operator that names a file.
    case $_m_operator:$_m_shape in
      *: | '>':/dev/null | '>':/dev/stderr | '>':/dev/stdout | '<':*) _m_operator='' ;;
      '>':*) _m_outputs+=("$_m_word") _m_operator='' ;;
      :[\<\>]\&[0-9-] | :[0-9][\<\>]\&[0-9-]) ;;
      :*\> | :*\>\|) _m_operator='>' ;;
      :*\<) _m_operator='<' ;;
      :*[\<\>]*) return 1 ;;
      *) _m_words+=("$_m_word") ;;
    esac
  done
}

_m_collect() { _m_expanded+=("$@"); }

# The trap does not see the redirection of a loop or a group, which could empty a file.
_m_check_text() {
  builtin command -p sed -E 's/^[[:space:]]*#.*//; s/>+ *(&[0-9-]|\/dev\/(null|stderr|stdout))//g' |
    builtin command -p grep -aEq '((^|[;&[:space:]])(done|fi|esac|[}])|[)])[[:space:]]*[0-9&]*(<[^;|&]*)?>' &&
    _m_finish opaque "$1"
  return 0
}

_m_read() {
  _m_report read "$1"
  # shellcheck disable=SC2094 # The function only reads.
  [[ ! -r $1 ]] || _m_check_text "$1" <"$1"
  # Unlike Bash, other shells end at a file that they cannot read.
  [[ ! $_m_interpreter ]] || builtin command "$_m_interpreter" -n "$1" || _m_finish failed
}

# Succeeds if the command may run. Its arguments are those of the script.
_m_guard() {
  [[ ${FUNCNAME[1]-} != _m_* && ${FUNCNAME[1]-.} != "$_m_replaced" ]] || return 0
  local _m_command=$BASH_COMMAND _m_masked _m_words _m_outputs _m_word _m_name _m_expanded=() _m_count=0
  case $_m_command in
    # These would turn the inspection off.
    *extdebug* | *functrace* | 'set '*+*T* | *POSIXLY_CORRECT* | *_m_*) _m_finish opaque "${_m_command%%[ =]*}" ;;
    '[[ '* | '(('*) [[ ! $_m_is_posix ]] || _m_finish opaque "${_m_command%% *}"; return 0 ;;
    'for '* | 'case '*) return 0 ;;
  esac
  _m_split "$_m_command" || _m_finish opaque "${_m_command%%[ =]*}"
  for _m_word in ${_m_words[@]+"${_m_words[@]}"}; do
    _m_name=${_m_word%%[=+[]*}
    if [[ $_m_count == 0 && $_m_word == *=* && $_m_name == [A-Za-z_]* && $_m_name != *[!A-Za-z0-9_]* ]]; then continue; fi
    _m_count=1
    # The name of a sourced file is needed too. A word such as $SUDO can be empty.
    case ${#_m_expanded[@]}:${_m_expanded[0]-} in 0: | 1:. | 1:source) ;; *) break ;; esac
    _m_is_inert "$_m_word" || _m_finish opaque "${_m_word%% *}"
    builtin eval "_m_collect $_m_word"
  done
  # A server whose output is discarded usually runs in the background, where it would race with the script.
  local _m_is_detached=''
  [[ ${_m_expanded[0]-} != ?(*/)@(java|nohup|setsid) || $_m_command != *'> /dev/null'* || $_m_command == *-version* ]] ||
    _m_is_detached=yes
  if [[ $_m_is_detached || ${#_m_outputs[@]} != 0 ]]; then
    _m_redirect "$@"
    return 1
  fi
  ((${#_m_expanded[@]} == 0)) || _m_prepare "${_m_expanded[@]}"
}

# Lets a command run as it is, or replaces it with a function, which receives its expanded arguments.
_m_prepare() {
  [[ ! $_m_replaced ]] || builtin unset -f -- "$_m_replaced"
  _m_replaced=''
  case $1 in
    source | declare | shopt | let | pushd | popd) [[ ! $_m_is_posix ]] || _m_finish opaque "$1" ;;
  esac
  case $1 in
    . | source)
      [[ ${2-} == */* || ! -f ${2-} ]] || set -- . "./$2"
      [[ ${2-} == */* && ( -f $2 || ! -e $2 ) ]] || _m_finish opaque "${2-}"
      _m_read "$2"
      return 0 ;;
    : | '[' | test | true | false | echo | printf | cd | pushd | popd | pwd | export | local | declare | typeset | readonly | \
      unset | set | shopt | shift | read | let | getopts | type | umask | return | break | continue | exit) return 0 ;;
  esac
  ! builtin declare -F -- "$1" >/dev/null || return 0
  [[ $1 != *[!A-Za-z0-9_./+@:-]* && $1 != '' && $1 != builtin ]] && ! builtin shopt -qo posix || _m_finish opaque "$1"
  builtin eval "function $1 { _m_run $1 \"\$@\"; }" || _m_finish opaque "$1"
  _m_replaced=$1
}

# A command with an output file is skipped. Only the Java command, or a script that leads to it, is followed.
_m_redirect() {
  local _m_program=${_m_expanded[0]-} _m_file IFS=$' \t\n'
  _m_is_inert "${_m_outputs[*]-}" || _m_finish opaque '>'
  _m_expanded=()
  builtin eval "_m_collect ${_m_outputs[*]-}"
  for _m_file in ${_m_expanded[@]+"${_m_expanded[@]}"}; do
    # The stop removes the pid file of the old process.
    [[ $_m_has_launched && -w ${_m_file%/*} ]] || _m_check_output "$_m_file"
  done
  [[ ! $_m_has_launched ]] || return 0
  _m_is_inert "$_m_command" && [[ $_m_program && ${_m_words[0]} != *=* ]] || _m_finish opaque '>'
  case $_m_program in exec | nohup | setsid | java | */*) ;; *) _m_finish opaque "$_m_program" ;; esac
  local _m_is_redirected=yes
  builtin eval "_m_run ${_m_words[*]}"
  # This sets `$!`.
  : &
}

_m_check_output() {
  local _m_folder=.
  [[ $1 != */* ]] || _m_folder=${1%/*}/
  if [[ -e $1 ]]; then [[ -w $1 && ! -d $1 ]]; else [[ -d $_m_folder && -w $_m_folder || $_m_created == *" $_m_folder "* ]]; fi ||
    _m_finish failed "$1: The file cannot be written."
}

# Answers as `mkdir -p` would.
_m_create_folder() {
  local _m_folder=$1
  [[ ! -d $1 ]] || return 0
  [[ $1 == /* ]] || _m_folder=$PWD/$1
  until [[ -e ${_m_folder:-/} || -L $_m_folder ]]; do _m_folder=${_m_folder%/*}; done
  [[ -d ${_m_folder:-/} && -w ${_m_folder:-/} ]] && _m_created+=" $1/ " && _m_report created "${1%/}"
}

_m_is_read_only() {
  local IFS=' '
  case $1 in */*) case ${1%/*} in /bin | /usr/bin) ;; *) return 1 ;; esac ;; esac
  case ${1##*/} in
    basename | dirname | cat | grep | egrep | fgrep | cut | tr | head | tail | wc | uname | id | whoami | expr | readlink | \
      realpath | ls | which | getconf | getent | nproc | free | stat | echo | printf | test | true | false | pwd) ;;
    hostname) [[ $# == 1 || $# == 2 && $2 == -[fsdiI] ]] ;;
    date) [[ $# == 1 || $# == 2 && $2 == +* ]] ;;
    sort) [[ " $*" != *' -'*o* ]] ;;
    find) [[ " $*" != *' -'@(exec|ok|delete|fprint|fls)* ]] ;;
    awk | gawk) [[ $* != *@(system|\>|\||inplace|-f)* ]] ;;
    sed) [[ " $* " != *' -'*([A-Za-z])[if]* && " $*" != *' --'[!er]* && " $* " != *[!A-Za-z-]*([gip])[wWe]*([gip])[\ \;\}]* && $* != *[wW]/* ]] ;;
    *) return 1 ;;
  esac
}

# Runs, follows or refuses a command that is not one of the harmless built-in ones.
_m_run() {
  [[ ! $_m_replaced ]] || builtin unset -f -- "$_m_replaced"
  (($# > 0)) || return 0
  local _m_path
  if _m_is_read_only "$@"; then
    [[ ! $_m_is_redirected ]] || _m_finish opaque "$1"
    builtin command "$@"
    return
  fi
  case $1 in /bin/* | /usr/bin/*) _m_path=${1##*/} ;; *) _m_path=$1 ;; esac
  case $_m_path:${2-} in
    command:-[vV]) builtin "$@" ;;
    ulimit:*) builtin "$@" 2>/dev/null || : ;;
    trap:* | sleep:* | wait:* | logger:*) ;;
    # The old process will be gone, and the new one running.
    kill:-0) [[ $_m_has_launched ]] ;;
    ps:*) [[ $_m_has_launched ]] || _m_finish opaque ps ;;
    mkdir:-p) for _m_path in "${@:3}"; do _m_create_folder "$_m_path" || return; done ;;
    exec:) ;;
    exec:[!-]*) _m_is_exec=yes; _m_run "${@:2}"; builtin exit ;;
    nohup:[!-]* | setsid:[!-]* | nice:[!-]* | env:[!-]*) _m_run "${@:2}" ;;
    [A-Z]*=*) builtin export "${1?}" && _m_run "${@:2}" ;;
    *) _m_program "$@" ;;
  esac
}

_m_program() {
  local _m_path _m_shell='' _m_option='' _m_further='' IFS=$' \t\n'
  case $(builtin type -t -- "$1") in builtin | keyword) _m_finish opaque "$1" ;; esac
  _m_path=$(builtin type -P -- "$1")
  if [[ ! -f $_m_path || ! -x $_m_path ]]; then
    builtin echo "$1: The program does not exist, or cannot be executed." >&2
    [[ " $*" != *' org.apache.zookeeper.server.'* || $1 == */kafka-run-class* ]] || _m_finish failed
    return 127
  fi
  case ${_m_path##*/}:${2-} in
    java:-version) (($# == 2)) || _m_finish opaque java; JAVA_TOOL_OPTIONS='-Xmx16m -XX:-UsePerfData' JDK_JAVA_OPTIONS='' _JAVA_OPTIONS='' builtin command "$@" ;;
    java:*) _m_launch "$_m_path" "${@:2}" ;;
    sh:-c | bash:-c) builtin echo "${3-}" | _m_check_text "$1"; _m_follow "$_m_path" "${3-}" "${4-$1}" "${@:5}" ;;
    sh:[!-]* | bash:[!-]*) _m_follow "$_m_path" '. "$0"' "${@:2}" ;;
    *) [[ -r $_m_path ]] && builtin read -r -n 200 _m_shell _m_option _m_further < <(builtin command -p sed -n '1s/^#!//p;q' "$_m_path")
      [[ $_m_shell != */env ]] || _m_shell=$_m_option _m_option=$_m_further
      if [[ ${_m_shell##*/} != @(ba|da|)sh || $_m_option != ?(-+([eux])) ]]; then
        _m_report read "$_m_path"
        _m_finish opaque "$_m_path"
      fi
      _m_option=${_m_option//x/}
      _m_follow "$_m_shell" "set ${_m_option:--}h; "'. "$0"' "$_m_path" "${@:2}" ;;
  esac
}

# _m_follow INTERPRETER TEXT NAME ARGUMENT... traces a script in a new process.
_m_follow() {
  local _m_shell
  _m_shell=$(builtin type -P -- "$1") && [[ -x $_m_shell ]] || _m_finish failed "$1: The interpreter does not exist."
  [[ ${1##*/} != bash ]] || _m_shell=''
  _m_interpreter=$_m_shell _m_shells=$_m_shells _m_created=$_m_created \
    builtin command "$BASH" --norc -c 'eval "$_m_source"'$'\n'"$2" "$3" script "${@:4}"
}

_m_launch() {
  local _m_argument IFS=$' \t\n'
  [[ " $*" == *' org.apache.zookeeper.server.'* && ! $_m_has_launched ]] || _m_finish opaque java
  _m_report java "$1"
  _m_report directory "$PWD"
  builtin set -f
  # shellcheck disable=SC2046 # Java splits these variables into words.
  for _m_argument in $(builtin command -p printenv JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) "${@:2}"; do
    [[ $_m_argument != *$'\n'* ]] || _m_finish opaque java
    _m_report argument "$_m_argument"
  done
  builtin set +f
  _m_report classpath "$(builtin command -p printenv CLASSPATH)"
  [[ $_m_is_redirected && ! $_m_is_exec ]] || _m_finish end
  _m_report daemon
  _m_has_launched=yes
}

# systemd splits a word `$NAME` at white space, and replaces `${NAME}` within a word.
_m_expand_unit() {
  local _m_word _m_name _m_done _m_words=()
  builtin set -f
  for _m_word; do
    _m_name=${_m_word#\$} _m_done=''
    if [[ $_m_word == \$[A-Za-z_]* && $_m_name != *[!A-Za-z0-9_]* ]]; then
      [[ ${!_m_name-} != *[\"\'\\]* ]] || _m_finish opaque "$_m_word"
      # shellcheck disable=SC2206 # The value is split on purpose.
      _m_words+=(${!_m_name-})
      continue
    fi
    while [[ $_m_word =~ ^([^$]*)\$(\$|\{([A-Za-z_][A-Za-z0-9_]*)\}|)(.*)$ ]]; do
      _m_name=${BASH_REMATCH[3]} _m_word=${BASH_REMATCH[4]} _m_done+=${BASH_REMATCH[1]}
      if [[ $_m_name ]]; then _m_done+=${!_m_name-}; else _m_done+='$'; fi
    done
    _m_words+=("$_m_done$_m_word")
  done
  builtin set +f
  _m_run "${_m_words[@]}"
}

_m_shells="${_m_shells-} $$" _m_interpreter=${_m_interpreter-} _m_created=${_m_created-}
_m_replaced='' _m_has_launched='' _m_is_redirected='' _m_is_exec='' _m_is_posix=''
# Another shell would reject the extensions of Bash.
[[ ! $_m_interpreter || $_m_interpreter -ef $BASH ]] || _m_is_posix=yes
case $1 in
  command) _m_run "${@:2}"; exit ;;
  unit) _m_expand_unit "${@:2}"; exit ;;
esac
shift
# With this option, the trap also applies in functions and subshells, and skips a command by returning 1.
shopt -s extdebug
trap '_m_guard "$@" && :' DEBUG
