# Debian's package: a trial, and then units on two machines. The script runs on the first.
network 10.0.0.1
machine 10.0.0.2
export SYNOD_NO_ARCHIVE=1
for n in 1 2; do
  ssh host$n "cp $rig/systemctl /usr/bin; mkdir -p /run/systemd/system; cp /shared/dist/*.deb .
    rm -rf /usr/sbin/policy-rc.d /var/lib/apt/lists/* /var/lib/man-db/auto-update
    echo 'APT::Get::Assume-Yes true;' >/etc/apt/apt.conf.d/yes"
done
forbid_restarts() { printf '#!/bin/sh\nexit 101\n' | install /dev/stdin /usr/sbin/policy-rc.d; }
install_old() { typed 'dpkg --install /shared/old/*.deb'; }
greeting() { synod exec 'use 2' 'get greeting' | tail -n 1; }

# ---------------------------------------------------------------- a trial

typed {{installing.md#the-debian-package: apt}}
systemd-analyze verify synod@1.service
same '640 synod' "$(stat -c '%a %G' /etc/synod/synod.conf)"
same "$(stat -c %y /usr/share/synod/defaults/synod.conf)" "$(stat -c %y /etc/synod/synod.conf)"
sed -i '/{ id = [2-5],/d' /etc/synod/synod.conf
typed {{installing.md#the-debian-package: start}}
redis-cli -p 7001 set greeting trial
echo 1 >/var/lib/synod/trial/pids/5.pid # of a replica that has died

forbid_restarts
install_old
says 'policy-rc.d forbids a restart'
rm /usr/sbin/policy-rc.d
install_old
same 'synod: restarting replica 1' "$(grep -o 'synod: restarting.*' $said)"
same trial "$(redis-cli -p 7001 get greeting)"
typed 'synod --version'
says 'synod 0.1.9 (commit '
typed 'dpkg --purge synod'
says 'stopped: 1 process'
says 'your data stay in /var/lib/synod'
test -d /var/lib/synod/trial/data/1 -a ! -e /var/lib/synod/data -a ! -e /etc/synod

# ---------------------------------------------------------------- a sole unit

install_old
replicas 1=127.0.0.1 >/etc/synod/synod.conf
refused 3 'SYNOD_BOOTSTRAP=false synod replica 1'
says 'replica 1 would begin a new cluster alone'
with=N=1 typed {{installing.md#set-up-the-machines: `bootstrap}}
says 'replica 1 begins a new cluster in /var/lib/synod/data/1'
typed 'synod clean'
test -h /var/lib/synod/logs -a ! -e /var/lib/synod/data

# ---------------------------------------------------------------- two machines

at=10.0.0.2 typed {{installing.md#the-debian-package: apt}}
typed {{monitoring.md#collect-the-metrics}}
for n in 1 2; do
  root=$(root_of host$n)
  replicas 1=10.0.0.1 2=10.0.0.2 >"$root/etc/synod/synod.conf"
  env | grep -e ^JAVA_TOOL_OPTIONS -e ^SYNOD_JAVA_OPTS -e ^SYNOD_NO_ARCHIVE >>"$root/etc/default/synod"
  at=10.0.0.$n typed {{installing.md#set-up-the-machines: tls.certificates}}
done
echo 'backup.directory = /var/backups/synod' >>/etc/synod/synod.conf
echo 'metrics.directory = /var/lib/prometheus/node-exporter' >>/etc/synod/synod.conf
typed {{installing.md#set-up-the-machines: synod certificates}}
for n in 1 2; do
  scp certificates/{ca.pem,replica-$n.*} host$n:
  at=10.0.0.$n with=N=$n,PASSWORD=first typed \
    {{installing.md#set-up-the-machines: install -D .. export}}
done
vote 10.0.0.{1,2}
synod exec 'put greeting hello'
await has_snapshot /var/backups/synod

runuser -u prometheus -- prometheus-node-exporter --collector.disable-defaults --collector.textfile \
  >/tmp/exporter.out 2>&1 &
await scrape $own 'synod_voters{.*} 2'

forbid_restarts
install_old
says 'policy-rc.d returned 101'
rm /usr/sbin/policy-rc.d
before=$(cat /run/units/1)
# The unit's user cannot read its key.
chmod g-r /etc/synod/certificates/replica-1.key
refused 1 'dpkg --install /shared/old/*.deb'
says 'all replicas still run the old one'
same "$before" "$(cat /run/units/1)"
chmod g+r /etc/synod/certificates/replica-1.key
typed {{upgrading.md#if-the-check-fails: dpkg}}
vote 10.0.0.{1,2}
before=$(cat /run/units/1)
typed {{upgrading.md#upgrade: backup .. apt}}
test "$before" != "$(cat /run/units/1)"
vote 10.0.0.{1,2}
typed {{upgrading.md#upgrade: `status}}

synod exec 'put greeting mistake'
scp /var/backups/synod/before-upgrade host2:/var/backups/synod
for n in 1 2; do at=10.0.0.$n with=N=$n typed {{backup.md#restore: chown .. mv}}; done
refused 2 'SYNOD_DATA=/var/lib/synod synod restore /var/backups/synod/before-upgrade 1'
says 'leave out SYNOD_DATA'
with=FILE=before-upgrade typed {{backup.md#restore: FILE 1}}
says "'systemctl start synod@N' starts on it"
at=10.0.0.2 with=FILE=before-upgrade,N=2,ID=$(cluster_id) typed {{backup.md#restore: --cluster-id}}
for n in 1 2; do at=10.0.0.$n with=N=$n typed {{backup.md#restore: systemctl start}}; done
vote 10.0.0.{1,2}
same hello "$(greeting)"

for n in 1 2; do ssh host$n systemctl stop synod@$n; done
typed {{recovery.md#on-several-machines: scp .. recovered host2}}
at=10.0.0.2 typed {{recovery.md#on-several-machines: chown #2 .. --from}}
for n in 1 2; do ssh host$n systemctl start synod@$n; done
vote 10.0.0.{1,2}
same hello "$(greeting)"

typed {{installing.md#removal}}
test ! -e /run/units/1 -a -d /var/lib/synod/data/1
with='purge=purge synod' typed {{installing.md#removal: `purge}} {{installing.md#removal: `rm -r}}
