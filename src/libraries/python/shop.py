"""A site of Django with jobs of Celery, configured as their manuals say: see DjangoAndCeleryIT.

The environment has SENTINEL_PORTS, PASSWORD, and CACHE_BYTES: how much is written to the cache.
`celery -A shop worker` does the jobs. As a program, this file runs the step that each line of its
input names, and prints the result.
"""
import os
import sys
import time
from pathlib import Path
from typing import Callable

import django
from celery import Celery
from celery.result import AsyncResult
from django.conf import settings
from django.contrib.sessions.backends.cache import SessionStore
from django.core.cache import cache, caches
from django.http import HttpRequest, HttpResponse
from django.test import Client
from django.urls import path
from django.views.decorators.cache import cache_page
from django_redis import get_redis_connection
from redis.exceptions import ConnectionError as ConnectionLost

PORTS = [int(port) for port in os.environ["SENTINEL_PORTS"].split(",")]
PASSWORD = os.environ["PASSWORD"]
BROKER = ";".join(f"sentinel://:{PASSWORD}@127.0.0.1:{port}/0" for port in PORTS)

JOBS = 50
KEYS = 20_000
PAGE_BYTES = 2_000_000
FRAGMENT_BYTES = 50_000
FRAGMENTS = int(os.environ["CACHE_BYTES"]) // FRAGMENT_BYTES
USERS = 20

# Jobs wait for this file, so that they are still in the queue when the cache is cleared.
START = Path("start")


def database(number: int) -> dict:
    return {
        "BACKEND": "django_redis.cache.RedisCache",
        "LOCATION": f"redis://synod/{number}",
        "OPTIONS": {
            "CLIENT_CLASS": "django_redis.client.SentinelClient",
            "SENTINELS": [("127.0.0.1", port) for port in PORTS],
            "PASSWORD": PASSWORD,
        },
    }


settings.configure(
    SECRET_KEY="for this test",
    ALLOWED_HOSTS=["testserver"],
    ROOT_URLCONF=__name__,
    DJANGO_REDIS_CONNECTION_FACTORY="django_redis.pool.SentinelConnectionFactory",
    CACHES={"default": database(1), "lasting": database(2)},
    SESSION_ENGINE="django.contrib.sessions.backends.cache",
    SESSION_CACHE_ALIAS="lasting",
    CELERY_BROKER_URL=BROKER,
    CELERY_BROKER_TRANSPORT_OPTIONS={"master_name": "synod"},
    # A worker reserves no job. After a failover, it would be hidden for visibility_timeout (1 h).
    CELERY_TASK_ACKS_LATE=True,
    CELERY_WORKER_PREFETCH_MULTIPLIER=1,
    CELERY_RESULT_BACKEND=BROKER,
    CELERY_RESULT_BACKEND_TRANSPORT_OPTIONS={"master_name": "synod"},
)
django.setup()
app = Celery("shop")
app.config_from_object("django.conf:settings", namespace="CELERY")

jobs: list[AsyncResult] = []
renderings = 0
sessions: list[str] = []


@app.task(name="double")
def double(number: int) -> int:
    Path(f"running-{number}").touch()
    while not START.exists():
        time.sleep(0.05)
    return 2 * number


@cache_page(3600)
def catalog(request: HttpRequest) -> HttpResponse:
    global renderings
    renderings += 1
    return HttpResponse(b"x" * PAGE_BYTES)


urlpatterns = [path("catalog", catalog)]


def get_page() -> str:
    return f"{len(Client().get('/catalog').content)} bytes, rendering {renderings}"


def delete_many() -> str:
    keys = [f"product:{number}" for number in range(KEYS)]
    cache.set_many(dict.fromkeys(keys, "in stock"))
    stored = len(cache.get_many(keys))
    return f"{stored} stored, {cache.delete_many(keys)} deleted, {len(cache.get_many(keys))} left"


def log_in() -> str:
    for user in range(USERS):
        session = SessionStore()
        session["user"] = user
        session.create()
        sessions.append(session.session_key)
    return f"{len(sessions)} logged in"


def count_logins() -> str:
    users = sum(SessionStore(key).get("user") == user for user, key in enumerate(sessions))
    return f"{users} logged in"


def take_locks() -> str:
    """Tries one lock of django-redis beside the cache, and one of Synod within it."""
    beside = caches["lasting"].lock("report", timeout=3600).acquire(blocking=False)
    within = get_redis_connection().execute_command(
        "SYNOD", "LOCK", "export", os.urandom(8).hex(), "PX", 3_600_000
    )
    return f"{beside + isinstance(within, int)} taken"


def fill_cache() -> str:
    """Visitors ask for the catalog meanwhile. An error reply of the store ends the program."""
    number = 0
    while number < FRAGMENTS:
        try:
            cache.set(f"fragment:{number}", b"x" * FRAGMENT_BYTES, timeout=None)
            if number % 100 == 0:
                get_page()
            number += 1
        except ConnectionLost:
            time.sleep(0.05)
    return f"{number * FRAGMENT_BYTES} bytes"


def clear_cache() -> str:
    cache.clear()
    return f"{len(cache.keys('*'))} left"


def queue_jobs() -> str:
    for _ in range(JOBS):
        jobs.append(double.delay(len(jobs)))
    return f"{len(jobs)} queued"


def await_jobs() -> str:
    START.touch()
    return f"{sum(job.get() == 2 * number for number, job in enumerate(jobs))} done"


STEPS: dict[str, Callable[[], str]] = {
    step.__name__: step
    for step in (
        get_page,
        delete_many,
        log_in,
        count_logins,
        take_locks,
        fill_cache,
        clear_cache,
        queue_jobs,
        await_jobs,
    )
}

if __name__ == "__main__":
    for line in sys.stdin:
        print(STEPS[line.strip()](), flush=True)
