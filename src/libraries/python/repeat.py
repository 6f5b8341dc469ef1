"""Sends one INCR whose reply gets lost: see RetriesIT.

Usage: repeat.py STANDALONE|SENTINEL|CLUSTER SETTING KEY PORT... SETTING is the text of the manual,
or empty for the library's defaults.
"""
import sys
import time

from redis import Redis, RedisError
from redis.backoff import NoBackoff
from redis.cluster import ClusterNode, RedisCluster
from redis.exceptions import RedisClusterException
from redis.retry import Retry
from redis.sentinel import Sentinel

MODE, SETTING, KEY = sys.argv[1:4]
MEMBERS = [("127.0.0.1", int(port)) for port in sys.argv[4:]]


def connect() -> Redis | RedisCluster:
    options = eval(f"dict({SETTING})", {"Retry": Retry, "NoBackoff": NoBackoff})
    if MODE == "SENTINEL":
        sentinels = Sentinel(MEMBERS, sentinel_kwargs={"retry": Retry(NoBackoff(), 0)})
        return sentinels.master_for("synod", **options)
    if MODE == "CLUSTER":
        return RedisCluster(startup_nodes=[ClusterNode(*member) for member in MEMBERS], **options)
    return Redis(*MEMBERS[0], **options)


def increments(client: Redis | RedisCluster, counter: str) -> bool:
    try:
        client.incr(counter)
        return True
    except (RedisError, RedisClusterException) as error:
        print(repr(error), file=sys.stderr)
        return False


def main() -> None:
    client = connect()
    while not increments(client, f"{KEY}:connected"):
        time.sleep(0.5)
    outcome = "answered" if increments(client, KEY) else "failed"
    while True:
        increments(client, f"{KEY}:{outcome}")
        time.sleep(0.5)


main()
