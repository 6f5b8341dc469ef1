"""redis-py with its default settings: see CountingPrograms. Usage: count.py URL NAME"""
import os
import sys
import threading
import time

from redis import Redis, RedisError

URL, NAME = sys.argv[1:]
store = Redis.from_url(URL, decode_responses=True)
subscribed = threading.Event()


def report(what, value):
    """One write, so that the lines of two threads do not mix."""
    os.write(1, f"{what} {value}\n".encode())


def repeat(step):
    while True:
        try:
            step()
        except RedisError as error:
            report("error", repr(error))
        time.sleep(0.2)


def listen():
    with store.pubsub() as subscriber:
        subscriber.subscribe(NAME)
        for message in subscriber.listen():
            subscribed.set()
            if message["type"] == "message":
                report("heard", message["data"])


def count():
    number = store.incr(NAME)
    report("counted", number)
    store.lpush(NAME + ":jobs", number)
    report("took", store.rpop(NAME + ":jobs"))
    store.publish(NAME, number)


threading.Thread(target=repeat, args=[listen], daemon=True).start()
subscribed.wait()
repeat(count)
