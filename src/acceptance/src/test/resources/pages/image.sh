# The image: one container, and then two pods.
source "$rig/containers.sh"
network 10.0.0.254
unpack $own
mkdir target
ln -s /shared/image target/dist

replicas 1=127.0.0.1 >conf/synod.conf
typed {{containers.md#the-image: docker load .. docker run}}
await redis-cli -e -p 7001 set greeting hello 2>/dev/null
typed {{containers.md#the-image: docker exec}}
redis-cli -p 7001 set greeting mistake
typed {{containers.md#the-image: docker stop .. docker start}}
await redis-cli -e -p 7001 synod ready 2>/dev/null
same hello "$(redis-cli -p 7001 get greeting)"
docker stop synod-1
for licence in opt/synod/THIRD-PARTY-NOTICES usr/share/doc/{busybox,libgcc-s1}/copyright; do
  test -s $image/root/$licence
done

pods='1 2'
for n in $pods; do machine 10.0.0.$n; done
with=NAMESPACE=shop typed {{containers.md#without-helm}}
typed {{containers.md#clients: get secret}}
password=$(cat $said)
(cd certificates && typed {{containers.md#clients: redis-cli}} <<<"$password")
says OK

# The container 'metrics', with its arguments.
mkdir /metrics
mount --bind -r $volumes/synod-1-metrics /metrics
prometheus-node-exporter $(sed -n 's/^ *- \(--.*\)/\1/p' $manifest) >/tmp/exporter.out 2>&1 &
await scrape $own 'synod_keys{.*} 1'
await has_snapshot $volumes/synod-1-backups

# What a pod runs before it stops.
hands_over() { [[ $(kubectl exec synod-$1 -- sh -c "$(block - 2)") == *"replica $2 leads"* ]]; }
await eval 'hands_over 2 1 || hands_over 1 2'

typed {{containers.md#upgrade-and-roll-back: backup}} {{containers.md#upgrade-and-roll-back: finish}}
typed {{containers.md#backup-and-restore: backup .. cat}}
kubectl exec synod-1 -- synod exec 'put greeting mistake'
typed {{containers.md#backup-and-restore: HOLD=true .. for n}}
says 'synod-2 is done'
for probe in startup liveness; do await bash -c ': </dev/tcp/10.0.0.1/7001'; done
await bash -c ': </dev/tcp/10.0.0.2/7001'
typed {{containers.md#backup-and-restore: HOLD- .. delete}}
kubectl wait pods -l $selector --for=condition=Ready
same hello "$(kubectl exec synod-2 -- synod exec 'get greeting' 2>/dev/null)"

with='NAMESPACE=shop,6 7=6' typed {{containers.md#changes-without-helm: configmap .. create secret}}
test -e $volumes/certificates/replica-6.key
