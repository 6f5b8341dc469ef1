# Five hosts with certificates and passwords.
network 10.0.0.254
for n in 1 2 3 4 5; do machine 10.0.0.$n; done
unpack 10.0.0.{1..5} $own
folder=synod

# start ID PASSWORD
start() {
  SYNOD_REQUIREPASS=$2 at=10.0.0.$1 with=N=$1 \
    background {{installing.md#without-the-debian-package: replica N}}
}

{
  echo 'cluster = shop'
  replicas 1=10.0.0.1 2=10.0.0.2 3=10.0.0.3 4=10.0.0.4 5=10.0.0.5
} >conf/synod.conf
with=PASSWORD=$(head -c 24 /dev/urandom | base64) typed \
  {{installing.md#without-the-debian-package: tls.certificates .. SYNOD_PASSWORD}}
unset SYNOD_REQUIREPASS
for n in 1 2 3 4 5; do
  ssh 10.0.0.$n mkdir -p synod/conf/certificates
  scp conf/synod.conf 10.0.0.$n:synod/conf/
  scp conf/certificates/{ca.pem,replica-$n.pem,replica-$n.key} 10.0.0.$n:synod/conf/certificates/
done
for n in 1 2 3 4 5; do start $n "$SYNOD_PASSWORD"; done
vote 10.0.0.{1..5}
await synod status

# One user for the operator, one for an application. Nobody else gets in.
export REDISCLI_AUTH=$SYNOD_PASSWORD
redis="redis-cli --tls --cacert conf/certificates/ca.pem -h 10.0.0.1 -p 7001"
printf '>%s' "$SYNOD_PASSWORD" | $redis -x ACL SETUSER admin on '~*' '&*' +@all
printf '>a-password-of-its-own' |
  $redis -x ACL SETUSER shop on '~shop:*' '&shop:*' +@all -@dangerous
$redis --user admin ACL SETUSER default off
REDISCLI_AUTH=a-password-of-its-own $redis --user shop SET shop:open yes

typed 'env -u REDISCLI_AUTH redis-cli -h 10.0.0.2 -p 7001 GET shop:open || true'
says 'ERR this port speaks TLS'
typed 'env -u REDISCLI_AUTH $redis GET shop:open'
says NOAUTH
shop="env REDISCLI_AUTH=a-password-of-its-own $redis --user shop"
same yes "$($shop GET shop:open)"
typed '$shop GET other'
says NOPERM
typed '$shop SYNOD CRASH elector'
says NOPERM
same yes "$(SYNOD_USER=admin synod exec 'get shop:open')"
typed "SYNOD_USER=admin synod exec 'load mix 4 5'"

admin="$redis --user admin"
with=PASSWORD=second into "$admin" {{security.md#the-first-password: GENPASS .. SETUSER}} \
  {{security.md#a-user-for-an-application}} {{security.md#users-for-people}}
same 6 "$(grep -cx OK $said)"
same yes "$(REDISCLI_AUTH=second $redis --user viewer GET shop:open)"
with=NEW=next,OLD=second into "$admin" {{security.md#change-a-password}}
same 2 "$(grep -cx OK $said)"

# All passwords are lost.
fifth=$(${admin/10.0.0.1/10.0.0.5} INFO server | sed -n 's/^process_id:\([0-9]*\).*/\1/p')
unset REDISCLI_AUTH
ssh 10.0.0.5 kill "$fifth"
await ssh 10.0.0.5 test ! -e "/proc/$fifth/exe"
ssh 10.0.0.5 'cd synod; echo "clients.rescue = \"help\"" >>conf/synod.conf'
start 5 first
vote 10.0.0.5
folder=synod/conf/certificates
at=10.0.0.5 with=HOST=10.0.0.5,PASSWORD=third typed {{security.md#all-passwords-are-lost}} <<<help
says OK
at=10.0.0.1 with=HOST=10.0.0.2 typed {{installing.md#set-up-the-machines: redis-cli}} <<<third
same 1 "$($admin -a "$SYNOD_PASSWORD" --no-auth-warning GET a)"

admin="$admin -a $SYNOD_PASSWORD --no-auth-warning"
$admin ACL SETUSER app on '>p@ssword' '~*' +@all
unset SYNOD_PASSWORD
with=localhost=10.0.0.3 typed {{installing.md#urls}}
typed "SYNOD_CONF=none SYNOD_TLS=conf/certificates synod exec 'put a 2'"
same 2 "$($admin -n 2 GET a)"
