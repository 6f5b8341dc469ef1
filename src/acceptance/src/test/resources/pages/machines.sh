# The archive on several machines, which change. The script runs on that of replica 1.
network 10.0.0.1
machines=(10.0.0.{2,3,4} 10.0.1.3 10.9.0.6)
for address in "${machines[@]}"; do machine "$address"; done
unpack "${machines[@]}" $own
folder=synod
for n in 1 2; do
  at=10.0.0.$n with=USER=root typed {{installing.md#without-the-debian-package: install -d}}
done
typed {{installing.md#without-the-debian-package: SYNOD_RUN}}

# configure ADDRESS ID=ADDRESS...
configure() {
  { echo 'insecure = true' && replicas "${@:2}"; } >"$(root_of "$1")/root/synod/conf/synod.conf"
}
start() {
  for n; do at=10.0.0.$n with=N=$n background {{installing.md#without-the-debian-package: replica N}}; done
  vote "${@/#/10.0.0.}"
}
# newcomer ADDRESS ID
newcomer() {
  at=$1 with=4=$2 background {{members.md#add-a-machine: SYNOD_JOIN}}
  await ssh "$1" ": </dev/tcp/$1/7001" 2>/dev/null
}
greeting() { redis-cli -h "$1" -p 7001 get greeting; }

three=(1=10.0.0.1 2=10.0.0.2 3=10.0.0.3)
for n in 1 2 3; do configure 10.0.0.$n "${three[@]}"; done
start 1 2 3
redis-cli -h $own -p 7001 set greeting hello

configure 10.0.0.4 "${three[@]}" 4=10.0.0.4
newcomer 10.0.0.4 4
typed {{members.md#add-a-machine: member add}}
vote 10.0.0.4

interrupt 10.0.0.3
ssh 10.0.0.3 rm -r /var/lib/synod/data
configure 10.0.0.3 "${three[@]}" 4=10.0.0.4
newcomer 10.0.0.3 3
await answers 10.0.0.3 WHY OK
typed {{members.md#replace-a-disk-or-a-machine: member replace}}
vote 10.0.0.3

interrupt 10.0.0.3
typed {{members.md#replace-a-disk-or-a-machine: member move}}
moved=(1=10.0.0.1 2=10.0.0.2 3=10.0.1.3 4=10.0.0.4)
configure 10.0.1.3 "${moved[@]}"
newcomer 10.0.1.3 3
await answers 10.0.1.3 WHY OK
typed {{members.md#replace-a-disk-or-a-machine: member replace #2}}
vote 10.0.1.3

configure 10.9.0.6 "${moved[@]}" 6=10.9.0.6
newcomer 10.9.0.6 6
typed {{members.md#non-voting-members}}
vote 10.9.0.6
same hello "$(greeting 10.9.0.6)"

# Only machines 1 and 2 are left.
interrupt 10.9.0.6 10.0.1.3 10.0.0.{4,2,1}
for n in 1 2; do configure 10.0.0.$n 1=10.0.0.1 2=10.0.0.2; done
typed {{recovery.md#on-several-machines: scp}} {{recovery.md#on-several-machines: --to}}
says 'no acknowledged write is lost'
typed {{recovery.md#on-several-machines: recovered host2}}
at=10.0.0.2 typed {{recovery.md#on-several-machines: --from}}
start 1 2
same hello "$(greeting 10.0.0.2)"

typed {{backup.md#take-a-backup}}
scp /var/backups/synod/monday host2:/var/backups/synod
interrupt 10.0.0.{1,2}
for n in 1 2; do at=10.0.0.$n typed {{backup.md#restore: mv}}; done
with=FILE=monday typed {{backup.md#restore: FILE 1}}
says "on several machines 'synod replica N'"
at=10.0.0.2 with=FILE=monday,N=2,ID=$(cluster_id) typed {{backup.md#restore: --cluster-id}}
start 1 2
same hello "$(greeting 10.0.0.2)"
