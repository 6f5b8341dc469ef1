"""Uses the recipes of docs/use/recipes.md: see RecipesIT. Usage: use.py LOCK URL...

The value of "conf/step" says how far it may go.
"""
import os
import sys
import threading
import time

from follow import follow
from lock import Lock, LockLost

name, *urls = sys.argv[1:]
step = 0


def say(*words):
    os.write(1, (" ".join(map(str, words)) + "\n").encode())


def print_copies():
    global step
    for copy in follow(urls, "conf/"):
        step = int(copy.get("conf/step", 0))
        say("copy", *sorted(f"{key[5:]}={value}" for key, value in copy.items()))


def reach(wanted):
    while step < wanted:
        time.sleep(0.01)


def hold_until_lost(label, **options):
    try:
        with Lock(urls, name, **options) as lock:
            say(label, "has", lock.token)
            seen, now = 0, time.time()
            while lock.is_held():
                seen = now
                time.sleep(0.01)
                now = time.time()
            say(label, "held until", int(seen * 1000))
    except LockLost as error:
        say(label, "threw", error)


threading.Thread(target=print_copies).start()
reach(1)
second = threading.Thread(target=hold_until_lost, args=["second"])
with Lock(urls, name) as first:
    say("first has", first.token)
    second.start()
    reach(2)
say("first kept it")
second.join()
hold_until_lost("third", ttl_ms=3000, mode=("PERMITS", 2))
