"""A program that finds the leader with redis-py: see FollowTheLeaderIT.

Usage: follow.py sentinel|cluster timeouts|defaults PORT... It adds numbers to a set until the key
"stop" exists, and prints how many of them were acknowledged. Meanwhile a worker moves jobs from a
queue to a set.
"""
import sys
import threading
import time

from redis import RedisError
from redis.cluster import ClusterNode, RedisCluster
from redis.exceptions import RedisClusterException
from redis.sentinel import Sentinel

MODE, PORTS = sys.argv[1], [int(port) for port in sys.argv[3:]]
HAS_TIMEOUTS = sys.argv[2] == "timeouts"
NAME = "redis-py-" + MODE


def connect():
    if MODE == "sentinel":
        sentinels = Sentinel([("127.0.0.1", port) for port in PORTS], socket_timeout=2 if HAS_TIMEOUTS else 5)
        return sentinels.master_for("synod", client_name="redis-py-sentinel")
    nodes = [ClusterNode("127.0.0.1", port) for port in PORTS]
    return RedisCluster(startup_nodes=nodes, socket_timeout=2 if HAS_TIMEOUTS else None, client_name="redis-py-cluster")


class Program:
    def __init__(self):
        self.redis = connect()

    def call(self, command, *arguments):
        """Tries until the command has an answer."""
        while True:
            try:
                return getattr(self.redis, command)(*arguments)
            except RedisError as error:
                print(time.strftime("%X"), repr(error), file=sys.stderr)
                time.sleep(0.1)
            except RedisClusterException:
                # Before version 4.4, a client whose master is gone cannot ask for the new one.
                self.redis = connect()


def work():
    worker = Program()
    while True:
        popped = worker.call("brpop", NAME + "-jobs", 1 if HAS_TIMEOUTS else 0)
        if popped:
            worker.call("sadd", NAME + "-worker", popped[1])


def main():
    threading.Thread(target=work, daemon=True).start()
    writer = Program()
    done = 0
    while not writer.call("exists", "stop"):
        writer.call("sadd", NAME, done)
        done += 1
        time.sleep(0.05)
    print(done)


main()
