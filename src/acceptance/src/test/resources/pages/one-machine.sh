# The archive on one machine.
cp /shared/dist/* .
typed {{installing.md#build-a-release: `sha256sum}}
typed {{installing.md#the-archive: tar .. export}}
typed {{installing.md#without-the-debian-package: SYNOD_RUN}}
share_archives $SYNOD_RUN
synod archives >/dev/null 2>&1
typed {{operating.md#operating: `help}}
says 'usage: synod'
with='synod.jar=synod.jar version' typed {{installing.md#macos-and-windows: `java -jar synod}}
says "synod ${PWD##*/synod-}"

cp conf/synod.conf five.conf
sed -i '/{ id = [45],/d' conf/synod.conf
typed {{installing.md#the-archive: start}}
says 'starting 3 replicas, with the client ports 7001 7002 7003'
typed {{installing.md#the-archive: redis-cli}}
typed {{operating.md#whether-the-store-serves: `status}}
typed {{operating.md#whether-the-store-serves: `help status}}
says 'The exit code is'
typed {{operating.md#operating: `exec help}}
says 'Any other line goes to the store'
typed {{operating.md#logs: `logs}}
says 'leads at ballot'
typed {{monitoring.md#collect-the-metrics: `metrics}}
says 'synod_keys{'
typed {{members.md#members: dryrun}}
says 'voters 1 2 in place of 1 2 3'

# A replica whose disk is new has no vote, like one that has diverged.
typed 'synod stop 3' 'rm -r $SYNOD_RUN/data/3' {{members.md#replace-a-disk-or-a-machine: `join}}
typed {{recovery.md#a-replica-is-diverged}}
test -d $SYNOD_RUN/data/3/set-aside
port=7003 await answers 127.0.0.1 VOTER OK

cp five.conf conf/synod.conf
typed {{members.md#from-three-to-five-and-back: join}}
says 'replica 4 runs, and only learns'
add=({{members.md#from-three-to-five-and-back: member add}})
says "$add"
typed "$add"
says 'voters 1 2 3 4 5 in place of 1 2 3'
for n in 4 5; do port=700$n await answers 127.0.0.1 VOTER OK; done
into 'synod console' {{seeing.md#take-a-trace}}
grep -q '<svg' election.svg
typed {{members.md#from-three-to-five-and-back: member remove .. stop}}

# The restored cluster has the members of the file. One is enough from here on.
sed -i '/{ id = [2-5],/d' conf/synod.conf
mkdir /var/backups/synod
echo 'backup.directory = /var/backups/synod' >>conf/synod.conf
typed {{backup.md#take-a-backup}} {{backup.md#restore: `stop}} {{backup.md#restore: mv}}
with=FILE=monday typed {{backup.md#restore: `synod restore}} {{backup.md#restore: `start}}
same hello "$(redis-cli -p 7001 get greeting)"

await has_snapshot /var/backups/synod
redis-cli -p 7001 set order:1 paid
redis-cli -p 7001 flushall
repeated {{backup.md#undo-a-mistake: FLUSHALL}}
slot=$(grep -om1 -- '--until-slot [0-9]*' $said | cut -d' ' -f2)
typed {{backup.md#continuous-backups}} {{backup.md#undo-a-mistake: --deleted}}
says order:1
with=SLOT=$slot,N=1 typed {{backup.md#undo-a-mistake: export .. --pipe}}
same order:1 "$(redis-cli -p 7001 keys '*')"
rm -r $SYNOD_RUN/data.old
typed {{backup.md#restore: `stop}} {{backup.md#restore: mv}}
with=SLOT=$slot,N=1 typed {{backup.md#undo-a-mistake: restore}} {{backup.md#restore: `start}}
same hello "$(redis-cli -p 7001 get greeting)"

typed {{installing.md#the-archive: stop}}
says 'stopped: 1 process'

rm -r $SYNOD_RUN/data
with=N=1 typed {{recovery.md#an-empty-directory: `bootstrap}}
says 'replica 1 begins a new cluster'
