#!/usr/bin/env bash
# Builds and runs one benchmark. docs/reference/performance.md and README.md in this directory have
# the methods and the figures.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

usage() {
  cat <<'END'
usage: src/benchmarks/run.sh BENCHMARK [ARGUMENT...]

  stores [STORE...]    throughput, latency, CPU and memory of replicated stores
  start [STORE...]     the first put after a start and after kill -9, and the rate of young servers
  failover [STORE...]  the longest time without a put when the leader is killed
  young                Synod's start with and without TLS, its first 40 s, and a new leader
  tls                  Synod with and without TLS
  handshakes           the processor time for a new TLS connection
  redis                beside one Redis; needs redis-server, redis-cli and redis-benchmark
  disk                 bytes written, and waits during snapshots; needs redis-cli
  scale [PART...]      millions of keys; needs valkey-server and valkey-benchmark
  shapes [young|warm]  typical pipelines beside five Valkeys; needs valkey-server
  zones                the same with a delay between the servers; also needs root, gcc and ip
  links [synod|etcd]   full links and catch-up beside the physical limit; needs root, gcc and ip
  overload [synod] [pooled] [pipelined]
                       answers in time under load; needs valkey-server unless only synod runs
  everyday [USE...]    what libraries and dashboards send unasked; needs valkey-server
  queues [bullmq|sidekiq|latency]  job queues beside Redis; needs redis-server, npm and Sidekiq 6
  hits                 the hit rate of a cache beside that of Valkey; needs valkey-server
  locks [LIBRARY...]   synod, curator and redisson (the default is all); needs redis-server
  waiters              the hand-over of a lock among 30 and among 3,000 waiters
  endless [waits|short]  waits beside endless scripts, and the speed of short ones
  sizes [KIND...]      doubles a script, pipeline, transaction or value; needs valkey-server
  width [PATTERN]      processor time of 200 uses of commands beside Valkey; needs valkey-server
  bytes [PATTERN]      memory for an element of each type beside Valkey; needs valkey-server
  transfer [strings|hashes]  processor time of import and export; needs valkey-server
  churn                resources of three replicas while clients come and go for --seconds (1800)
  counts [java|kernel]  the work for a request; kernel needs root and perf
  jmh [ARGUMENT...]    single parts of a replica; the arguments are those of JMH
  scripts              how long costly Lua scripts run until their limits end them
  all                  each command of docs/reference/performance.md and of README.md here

A STORE is zookeeper, jraft or synod (the default is these three), or ratis, synod-tls,
synod-consolidated (its client batches system calls) or etcd, which needs the program etcd. The last
store is compared with the best of the others.

A PART is valkey or three (the default is both, with nine million keys), one (a single replica with
40 million) or full (three replicas that may take 4 GiB each).

A USE is alone, crowd or pipelines (each command by itself, beside 4,000 connections, or between
writes), or caches, subscribe, pops, groups or channels. The default is all.

Options of each benchmark except all, bytes, counts, hits, jmh and scripts:
  --seconds N   length of a turn (not for young, width and transfer)
  --warm-up N   seconds of load before the first turn (not for start, young, queues and transfer)
  --rounds N    turns of each store (not for disk and queues)
  --keys N      size of the large data set of redis and disk (900000), and of scale;
                the values of transfer (1000000), each with the bytes of --value (16)
  --calls N     commands that a script of overload calls (1000)
  --rtt N       round-trip time between zones in ms (10)
  --against DIRECTORY
                also measures another built checkout, such as that of the last release
                (not for redis, handshakes, waiters, endless, sizes and churn)

Of these, links takes only --against, and --seconds for the rates on its long link (5).

A PATTERN is a regular expression. It selects rows of bytes by their names, and rows of width by
"family: row: size", as in '^hash: HSET'. Both benchmarks take --against, and these options:
  --sizes N,N   the numbers of elements, in place of those of each family
  --scale N     multiplies each size by N percent (100)
  --seed N      the seed of the random keys and scores (1)
  --value N     the bytes of a value (16)
  --minutes N   the time that width plans for (10); more time gives longer turns and warm-ups

COUNTED=DIRECTORY makes counts measure another built checkout, of version 0.4.0 or later.
SKIP_BUILD=1 uses the last build. The benchmarks need Linux, and keep their data below target.
END
}

need() {
  for program; do
    command -v "$program" >/dev/null || { echo "$benchmark needs $program" >&2; exit 2; }
  done
}

# build MODULE...: modules of this directory, and the jar that run-cluster.sh starts.
build() {
  [ -z "${SKIP_BUILD:-}" ] || return 0
  local modules=src/dist
  for module; do modules+=,src/benchmarks/$module; done
  mvn -B -q -Pquick,benchmarks -pl "$modules" -am package >&2
  # Maven leaves an unchanged jar alone, and run-cluster.sh would take it for outdated.
  touch target/synod.jar
}

# Runs the benchmarks as the pages with the figures print them, and goes on after one that fails.
run_all() {
  local commands command status=0
  mapfile -t commands < <(sed -nE 's/^    (([A-Z_]+=\S+ )*src\/benchmarks\/run\.sh [^#]*).*/\1/p' \
    docs/reference/performance.md src/benchmarks/README.md)
  for command in "${commands[@]}"; do
    printf '\n== %s\n' "$command"
    bash -c "$command" || status=1
  done
  return $status
}

# launch MODULE JAVA-ARGUMENT...
launch() {
  local name=target/benchmarks/synod-benchmarks-$1
  shift
  exec "$java" -cp "$product$name.jar:$(cat "$name.classpath")" "$@"
}

java=${JAVA_HOME:+$JAVA_HOME/bin/}java
# SOFAJRaft's client reads private fields of the JDK.
client=(-Xmx1g --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
  --add-opens=java.base/java.lang=ALL-UNNAMED
  -Dorg.slf4j.simpleLogger.defaultLogLevel=off "-Dsynod.home=$PWD")
export LC_ALL=C.UTF-8
benchmark=${1:-}
product=

case $benchmark in
  redis) need redis-server redis-cli redis-benchmark ;;
  disk) need redis-cli ;;
  scale) need valkey-server valkey-benchmark ;;
  overload) [[ " $* " = *' synod '* ]] || need valkey-server ;;
  shapes | hits | sizes | everyday | width | bytes | transfer) need valkey-server ;;
  zones) need valkey-server gcc ip ;;
  links)
    need gcc ip
    [[ " $* " = *' synod '* ]] || need etcd
    ;;
  queues)
    need redis-server npm
    [[ $* != *sidekiq* && $* =~ bullmq|latency ]] || need sidekiq
    ;;
  locks) need redis-server ;;
  counts) [ "${*:2}" = java ] || need perf ;;
esac
case " $* " in *' etcd '*) need etcd ;; esac

case $benchmark in
  stores | start | failover | tls)
    build redis zookeeper etcd jraft ratis
    launch harness "${client[@]}" synod.benchmarks.stores.Main "$@"
    ;;
  redis | disk | hits | scale | shapes | zones | queues | endless | sizes | churn | young | \
    overload | everyday | handshakes | width | bytes | transfer)
    build redis
    launch redis "${client[@]}" synod.benchmarks.redis.Main "$@"
    ;;
  links)
    build links
    launch links "${client[@]}" synod.benchmarks.links.LinksBenchmark "${@:2}"
    ;;
  locks)
    build locks
    launch locks "${client[@]}" synod.benchmarks.locks.LockBenchmark "${@:2}"
    ;;
  waiters)
    build locks
    launch locks "${client[@]}" synod.benchmarks.locks.WaitersBenchmark "${@:2}"
    ;;
  counts)
    build counts
    home=${COUNTED:-$PWD}
    product=$home/target/synod.jar:$home/target/lib/sim/synod-sim.jar:
    launch counts -Xmx1g -Xshare:off -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
      -javaagent:target/benchmarks/synod-benchmarks-counts.jar "-Dsynod.home=$home" \
      synod.benchmarks.counts.Main "${@:2}"
    ;;
  jmh)
    build jmh
    # The processes that measure inherit these options, which are those of a replica.
    launch jmh -Xmx512m -XX:+UseSerialGC org.openjdk.jmh.Main -foe true \
      -rf json -rff target/jmh.json "${@:2}"
    ;;
  scripts)
    [ -n "${SKIP_BUILD:-}" ] || mvn -B -q -pl src/state -am test-compile >&2
    "$java" -cp "$(printf '%s:' src/{base,paxos,lua,state}/target/{,test-}classes)" \
      synod.store.keys.HostileLoops | sort -n
    ;;
  all) run_all ;;
  help | -h | --help) usage ;;
  *)
    usage >&2
    exit 2
    ;;
esac
