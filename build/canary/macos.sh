# The shell or the awk of macOS fails on these commands. verify/e2e/macos has the checks.

# rejected
a=$(case b in b) echo c ;; esac)
# rejected
echo "$(for a in b; do case $a in (c) ;; *) echo d ;; esac; done)"
# rejected
a="$(echo b # it's
)"
# rejected
a=$(cat <<END
it's
END
)
# rejected
echo "$(echo "{a,b}")"
# rejected
echo -n a
# rejected
cat <(echo a)
# rejected
a=b; echo "${a^^}"
# rejected
a=b; echo "${a@Q}"
# rejected
a=bcd; echo "${a:0:-1}"
# rejected
echo a |& cat
# rejected
echo a &>>/dev/null
# rejected
case a in a) echo b ;& c) echo d ;; esac
# rejected
exec {a}</dev/null
# rejected
coproc true
# rejected
[[ -v a ]]
# rejected
declare -A a
# rejected
mapfile a </dev/null
# rejected
read -r -t 0.5 a </dev/null

# Its awk allows no comparison among the arguments of print.
awk -F , -v a="$b" '{ print $1 == "" ? a : $1 }'
zkr_awk 'END { print NR != 0 }' -v a=b

# These resemble the rejected commands, but work.
a=$(case b in (b) echo c ;; (*) ;; esac)
case $(echo a) in a) echo b ;; esac
a=$(echo "b #(c)" ${#a} # plain
)
a="$(echo "{a,b}")"; echo "$a" "$(echo '{a,b}')"
read -r a <<END
$(echo b)
END
