# Describes the key stores, trust stores and JAAS file of a running server. It prints no secret.

tls_setting() { tls_value=$(setting "$1") && printf %s "${tls_value:-$(property "zookeeper.$1")}"; }

# read_store SETTING sets `pem` to the certificates in a key store or trust store.
read_store() {
  pem=
  store=$(data_folder "$(tls_setting "$1.location")")
  [ -n "$store" ] || return 0
  judged=$judged$newline$store
  if is_edited "$store"; then edited_credentials="$edited_credentials $store"; fi
  if [ ! -r "$store" ] || is_denied "$store"; then
    unusable_stores="$unusable_stores $store"
  elif grep -q -e '-BEGIN CERTIFICATE-' "$store"; then
    pem=$(cat "$store")
  elif have keytool; then
    password_file=$(data_folder "$(tls_setting "$1.passwordPath")")
    pem=$(STORE_PASSWORD=$(if [ -n "$password_file" ]; then cat "$password_file"; else tls_setting "$1.password"; fi) \
      JAVA_TOOL_OPTIONS='-Xmx32m -XX:-UsePerfData' keytool -list -rfc -keystore "$store" -storepass:env STORE_PASSWORD) ||
      case $pem in *password*) unusable_stores="$unusable_stores $store" ;; *) unread="$unread $store" ;; esac
  else
    unread="$unread $store"
  fi
}

# print_certificates NAME PREFIX prints the certificates of a key store, and never its keys.
print_certificates() {
  read_store "$2.trustStore"
  read_store "$2.keyStore"
  echo "$1=$(printf '%s\n' "$pem" | sed -n '/-BEGIN CERTIFICATE-/,/-END /p' | sed 's/^-.*/ /' | head -n 400 | tr -d '\r\n')"
}

print_credentials() {
  edited_credentials='' unusable_stores='' unread=''
  jaas=$(data_folder "$(property java.security.auth.login.config)")
  judged=$judged$newline$jaas
  if is_edited "$jaas"; then edited_credentials=$jaas; fi
  if grep -Eq 'sslQuorum|secureClientPort|portUnification' "$config"; then
    case $(setting sslQuorum)$(setting portUnification) in *[Tt]rue*) print_certificates quorumCertificates ssl.quorum ;; esac
    case $(setting secureClientPort)$(setting client.portUnification) in [0-9Tt]*) print_certificates clientCertificates ssl ;; esac
  fi
  printf '%s\n' "editedCredentials=${edited_credentials# }" "unusableStores=${unusable_stores# }" "unreadStores=${unread# }"
}
