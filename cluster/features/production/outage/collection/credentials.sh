# Describes the key stores, trust stores and JAAS file of a running server's next start. It prints no secret.

# Until the next start has been inspected, its flags are taken to be those of the process.
next_property() { last_value "${next_flags:-$(java_arguments)}" "-D$1="; }

# A setting in the configuration overrides the system property.
next_setting() { configured=$(setting "$1") && printf %s "${configured:-$(next_property "zookeeper.$1")}"; }

is_true() { case $1 in [Tt][Rr][Uu][Ee]) ;; *) return 1 ;; esac; }

is_readable_file() { answers "$1" && [ -f "$1" ] && [ -r "$1" ] && ! is_denied "$1"; }

# ask_admin_server COMMAND. Only a port of the server's process is asked.
ask_admin_server() {
  admin_port=$(next_setting admin.serverPort) admin_host=$(next_setting admin.serverAddress) line_end=$(printf '\r')$newline
  case " $(listening_ports own_sockets)" in *" ${admin_port:=8080} "*) ;; *) return 0 ;; esac
  ! grep -Eq "^(server[.].*[:;]|[A-Za-z]*[cC]lientPort.)$admin_port([^0-9]|\$)" "$config" "${dynamic:-$config}" || return 0
  case $admin_host in '' | 0.0.0.0 | ::) admin_host=localhost ;; esac
  ask "$admin_host" "$admin_port" "GET /commands/$1 HTTP/1.0$line_end$line_end"
}

# ZooKeeper turns each setting that its parser does not know into a system property, which the AdminServer lists from 3.6.
read_system_properties() {
  system_properties=$(ask_admin_server system_properties | sed -En 's/^ *"(java[.]version|zookeeper[.][A-Za-z0-9_.-]*)" *: *"(.*)".*/\1=\2/p')
}

# Compares the edited configuration with the process. The values can be secrets, so only the names are printed.
print_compared_settings() {
  echo "tlsProperties=$(for compared in $compared_settings; do printf '%s\t' "$compared=$(running_setting "$compared")"; done)"
  same= removed= own_arguments=$newline$(java_arguments)
  for name in $(printf '%s\n' "$system_properties" | sed -n 's/^zookeeper[.]\([^=]*\)=..*/\1/p'); do
    # The server list has its own checks, and ZooKeeper can move it to a dynamic file.
    case $name in server.[0-9]* | group.[0-9]* | weight.[0-9]*) continue ;; esac
    configured=$(setting "$name")
    if [ -z "$configured" ]; then
      # ZooKeeper sets the first of these itself if it has a TLS port.
      case $name:$own_arguments in authProvider.x509:* | *"$newline-Dzookeeper.$name="*) ;; *) removed="$removed $name" ;; esac
    elif [ "$configured" = "$(last_value "$system_properties" "zookeeper.$name=")" ]; then same="$same $name"; fi
  done
  echo "sameSettings=$same"
  # A property can also come from a file of arguments.
  case $own_arguments in *"$newline@"* | *"$newline-XX:VMOptionsFile="*) return 0 ;; esac
  printf '%s\n' "removedSettings=$removed" areSettingsCompared=yes
  echo "reportedLimits=$(ask_admin_server configuration | sed -En 's/^ *"([a-z_]+)" *: *([0-9]+).*/\1=\2/p' |
    sed -n 's/^max_client_cnxns=/maxClientCnxns=/p; s/^\(m..\)_session_timeout=/\1SessionTimeout=/p; s/^tick_time=/tickTime=/p' | tr '\n' '\t')"
}

# Without the system properties, this prints the value that the configuration has now. After an edit, the check then
# needs an earlier value from elsewhere.
running_setting() {
  if [ -n "$system_properties" ]; then printf '%s\n' "$system_properties" | sed -n "s/^zookeeper[.]$1=//p" && return; fi
  configured=$(setting "$1") && printf %s "${configured:-$(property "zookeeper.$1")}"
}

# describe_file NAME PATH RUNNING_PATH STATE. The state is `usable`, `unusable`, `unread` or `unverified`.
describe_file() {
  judged=$judged$newline$2
  printf '%s\n' "$1File=$2" "$1State=$4"
  if [ "$2" != "$3" ] || { [ -n "$2" ] && has_changed "$2"; }; then is_as_read "$2" "$3" || { echo "$1Changed=yes" && is_store_changed=yes; }; fi
}

# Prints the certificates of PEM text as words, and never its keys.
certificate_words() { sed -n '/-BEGIN .*CERTIFICATE-/,/-END /p' | sed 's/^-.*/ /' | tr -d '\r\n'; }

# ZooKeeper reads only keys in PKCS #8, and decrypts one if and only if a password is set.
read_pem_key() {
  case $(sed -n 's/^-*BEGIN \(.*\)PRIVATE KEY.*/\1/p' "$store" | head -n 1):${store_password:+password} in
    :) grep -q 'BEGIN PRIVATE KEY' "$store" || store_state=unusable ;;
    # Whether Java knows the cipher depends on its release.
    'ENCRYPTED :password') store_state=unverified ;;
    *) store_state=unusable ;;
  esac
  [ "$store_state" != unusable ] || return 0
  have openssl || { store_state=unverified && return 0; }
  public_key=$(STORE_PASSWORD=$store_password openssl pkey -pubout -in "$store" -passin env:STORE_PASSWORD | grep -v '^-' | tr -d '\n')
  [ -n "$public_key" ] || store_state=unusable
}

run_keytool() {
  (
    export STORE_PASSWORD="$store_password" JAVA_TOOL_OPTIONS='-Xmx32m -XX:-UsePerfData -XX:TieredStopAtLevel=1 -Duser.language=en'
    bounded 30 'program keytool' keytool "$@" -keystore "$store" -storetype "$store_type" -storepass:env STORE_PASSWORD
  )
}

# read_java_store ENTRY_TYPE. ZooKeeper opens a key with the password of its store, and signing a request tests that.
read_java_store() {
  have keytool || { store_state=unread && return 0; }
  if ! store_entries=$(run_keytool -list -rfc); then
    # This `keytool` can be older than the server's Java, and lack an algorithm.
    case $store_entries in *NoSuchAlgorithm* | *parseAlgParameters*) store_state=unread ;; 'keytool error'*) store_state=unusable ;; *) store_state=unread ;; esac
    return 0
  fi
  certificates=$(printf '%s\n' "$store_entries" | sed -n "/^Entry type: $1/,/^[*][*]/p" | certificate_words)
  [ "$1" = PrivateKeyEntry ] || return 0
  key_alias=$(printf '%s\n' "$store_entries" | sed -n '/^Alias name: /h; /^Entry type: PrivateKeyEntry/{g;s/^Alias name: //p;}')
  case $key_alias in
    '') ;;
    *"$newline"*) store_state=unverified ;;
    *) run_keytool -certreq -alias "$key_alias" -keypass:env STORE_PASSWORD >/dev/null || case $? in 124) store_state=unverified ;; *) store_state=unusable ;; esac ;;
  esac
}

# print_store NAME SETTING
print_store() {
  store=$(data_folder "$(next_setting "$2.location")") store_state=usable certificates= public_key=
  store_type=$(next_setting "$2.type" | tr a-z A-Z) store_password=$(next_setting "$2.password")
  [ -n "$store_type" ] || case $store in *.jks) store_type=JKS ;; *.pem) store_type=PEM ;; *.p12) store_type=PKCS12 ;; *.bcfks) store_type=BCFKS ;; esac
  password_file=$(data_folder "$(next_setting "$2.passwordPath")")
  if [ -n "$password_file" ]; then
    store_password=$(answers "$password_file" && cat "$password_file")
    describe_file "$1Password" "$password_file" "$password_file" ''
    is_readable_file "$password_file" || store_type=
  fi
  is_readable_file "$store" || store_type=
  case $store_type:$2 in
    PEM:*.keyStore) certificates=$(certificate_words <"$store") && read_pem_key ;;
    PEM:*) certificates=$(certificate_words <"$store") ;;
    JKS:*.keyStore | PKCS12:*.keyStore) read_java_store PrivateKeyEntry ;;
    JKS:* | PKCS12:*) read_java_store trustedCertEntry ;;
    BCFKS:*) store_state=unread ;;
  esac
  [ -n "$certificates" ] || [ "$store_state" = unread ] || store_state=unusable
  # The manifest has room for two copies of Java's default trust store.
  [ ${#certificates} -le 300000 ] || store_state=unread certificates=
  describe_file "$1" "$store" "$(data_folder "$(running_setting "$2.location")")" "${store:+$store_state}"
  printf '%s\n' "$1InUse=yes" "$1Certificates=$certificates" "$1PublicKey=$public_key"
  [ "$store_state" != unread ] || unread_stores="$unread_stores $store"
}

# ZooKeeper compares a certificate with the address of a peer, and then with the name of that address.
listed_addresses() {
  have getent && have timeout || return 0
  logical_lines "${dynamic:-$config}" | sed -En 's/^server\.[0-9]+[=:[:space:]]+(\[([^]]+)\]|([A-Za-z0-9][^:]*)):.*/\2\3/p' | while read -r listed; do
    bounded 2 "host $listed" getent ahosts "$listed" | {
      read -r resolved _ && printf '%s ' "$listed,$resolved,$(bounded 2 "host $resolved" getent hosts "$resolved" | { read -r _ reverse _ && echo "$reverse"; })"
    }
  done
}

# Prints one token on each line, as Java's parser divides the file. Any slash outside a string begins a comment.
jaas_tokens() {
  eol=$(printf '\001')
  tr '\r\n' '\001\001' <"$1" |
    grep -aoE "/[*]([^*]|[*]+[^*/])*([*]+/)?|/([^*$eol][^$eol]*)?|\"([^\"\\$eol]|\\\\.)*\"?|'[^'$eol]*'?|[A-Za-z_\$*][A-Za-z0-9_\$*.-]*|[^[:space:]$eol]" |
    grep -av '^/'
}

# Hosts can compare this digest. The key is random and is never stored, so the digest does not allow guessing a password.
login_digest() {
  case $1$2 in *'${'* | *\\*) echo opaque && return ;; esac
  keyed=$(printf '%s\n' "$comparison_key" "$1" "$2" | { sha256sum || shasum -a 256; })
  if [ -n "$comparison_key" ] && [ -n "$keyed" ]; then printf '%.32s' "$keyed"; else echo opaque; fi
}

# Reads tokens, and prints the facts of each section, which follow its name. It fails on a syntax error.
parse_jaas() {
  expected=section sections=$newline
  while IFS= read -r token; do
    case $token in
      \"* | \'*) quote=${token%"${token#?}"} && token=${token#?} && token=${token%"$quote"} token_kind=word ;;
      [A-Za-z_\$*]*) token_kind=word ;;
      *) token_kind=$token ;;
    esac
    case $expected:$token_kind in
      section:word)
        case $sections in *"$newline$token$newline"*) return 1 ;; esac
        section=$token sections=$sections$token$newline expected=opening
        ;;
      'opening:{') expected=module ;;
      'module:}') expected=ending ;;
      'ending:;') expected=section ;;
      module:word)
        case $token in org.apache.zookeeper.server.auth.DigestLoginModule) echo "$section digestModule" ;; *) echo "$section otherModule" ;; esac
        login_user= login_password= expected=flag
        ;;
      flag:word) printf '%s\n' "$token" | grep -Eiqx 'required|requisite|sufficient|optional' && expected=option || return 1 ;;
      option:word) option=$token expected=equals ;;
      equals:=) expected=value ;;
      value:word)
        case $option in
          user_*) echo "$section accepts-$(login_digest "${option#user_}" "$token")" ;;
          username) login_user=$token ;;
          password) login_password=$token ;;
          keyTab) printf '%s\n' "$section keyTab=$token" ;;
        esac
        expected=option
        ;;
      'option:;')
        [ -z "$login_user" ] || echo "$section sends-$(login_digest "$login_user" "$login_password")"
        expected=module
        ;;
      *) return 1 ;;
    esac
  done
  [ "$expected" = section ]
}

# section_facts NAME
section_facts() { printf '%s\n' "$jaas_facts" | while IFS= read -r fact; do case $fact in "$1 "*) printf '%s\n' "${fact#"$1 "}" ;; esac; done; }

# print_section LABEL NAME
print_section() {
  echo "$1=$(section_facts "$2" | grep -v '^keyTab=' | tr '\n' ' ')"
  key_tab=$(data_folder "$(section_facts "$2" | sed -n 's/^keyTab=//p' | head -n 1)")
  case $key_tab in '' | *'${'*) return 0 ;; esac
  describe_file "$1KeyTab" "$key_tab" "$key_tab" "$(if is_readable_file "$key_tab"; then echo unverified; else echo unusable; fi)"
}

# The property may begin with a second `=`, and may be a URL.
jaas_path() { login_config=${1#=} && data_folder "$(printf %s "$login_config" | sed 's|^file:/*/|/|')"; }

print_jaas() {
  jaas=$(jaas_path "$(next_property java.security.auth.login.config)") jaas_state=usable jaas_facts=
  is_readable_file "$jaas" && jaas_facts=$(jaas_tokens "$jaas" | parse_jaas) || jaas_state=unusable jaas_facts=
  describe_file jaas "$jaas" "$(jaas_path "$(property java.security.auth.login.config)")" "${jaas:+$jaas_state}"
  [ -n "$jaas" ] || return 0
  echo "comparisonId=$(login_digest '' '')"
  section=$(setting quorum.auth.learner.saslLoginContext) && print_section jaasLearner "${section:-QuorumLearner}"
  section=$(setting quorum.auth.server.saslLoginContext) && print_section jaasServer "${section:-QuorumServer}"
  section=$(next_setting sasl.serverconfig) && print_section jaasClients "${section:-Server}"
}

# had_tls_client PORT is true if the socket table or an open log shows a connection.
had_tls_client() {
  cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" | grep -Eq "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$1") [0-9A-F:]+ 0[1-9B] " && return
  printf '%s\n' "$descriptors" | grep -E '[.](log|out)$' | sort -u | while read -r open_file; do
    ! answers "$open_file" || tail -c 200000 "$open_file"
  done | grep -Eq "DecoderException.*SSLHandshakeException|Authenticated Id .* 'x509'"
}

# After a change, only a handshake shows the certificate that the process presents. The server logs that it has rejected
# the handshake, and then the invalid name of a second one, by which the diagnosis recognizes both as Muster's.
print_served_certificate() {
  tls_port=$(setting secureClientPort) tls_host=$(setting secureClientPortAddress)
  [ -n "$tls_port" ] || tls_port=$port tls_host=$host
  case " $(listening_ports own_sockets)" in *" $tls_port "*) ;; *) return 0 ;; esac
  # A server loads its stores at its first TLS connection, and a check must not make it load changed ones.
  [ -z "$is_store_changed" ] || had_tls_client "$tls_port" || { echo hadNoTlsClient=yes && return; }
  have openssl && have timeout || return 0
  case $tls_host in '' | 0.0.0.0 | ::) tls_host=localhost ;; *:*) tls_host="[$tls_host]" ;; esac
  echo "servedCertificates=$(bounded 5 'program openssl' openssl s_client -showcerts -connect "$tls_host:$tls_port" | certificate_words)"
  bounded 5 'program openssl' openssl s_client -connect "$tls_host:$tls_port" -servername "$tls_probe_name" >/dev/null
}

print_credentials() {
  unread_stores= system_properties=
  if [ -n "$is_config_changed" ]; then read_system_properties; fi
  [ -z "$system_properties" ] || print_compared_settings
  if is_true "$(setting sslQuorum)" || is_true "$(setting portUnification)"; then
    print_store quorum ssl.quorum.keyStore
    print_store quorumTrust ssl.quorum.trustStore
  fi
  if [ -n "$(setting secureClientPort)" ] || is_true "$(next_setting client.portUnification)"; then
    is_store_changed=
    print_store client ssl.keyStore
    print_store clientTrust ssl.trustStore
    [ -z "$is_config_changed$is_store_changed" ] || print_served_certificate
  fi
  [ -z "${store_state-}" ] || echo "listedAddresses=$(listed_addresses)"
  print_jaas
  echo "unreadStores=${unread_stores# }"
}
