"""Adds jobs and runs them, as JobProgram.java describes:
python3 jobs.py celery|rq WORKERS SENTINEL_PORT...
"""
import multiprocessing
import os
import sys
import threading

name, workers = sys.argv[1], int(sys.argv[2])
sentinels = [('127.0.0.1', int(port)) for port in sys.argv[3:]]
processes = multiprocessing.get_context('fork')
resumed = processes.Event()


def say(line):
    """One write, so that the lines of several processes do not mix."""
    os.write(1, f'{line}\n'.encode())


def run(number):
    resumed.wait()
    say(f'ran {number}')


# Each of these returns the function that is a worker, and the function that adds jobs.


def with_celery():
    from celery import Celery

    app = Celery('jobs', broker=';'.join(f'sentinel://{host}:{port}' for host, port in sentinels))
    # With emulated acknowledgements, a worker drops its job if the write after the pop fails.
    app.conf.broker_transport_options = {'master_name': 'synod', 'ack_emulation': False}
    # If the connection for remote control ends first, a worker closes the other with a job unread.
    app.conf.worker_enable_remote_control = False
    task = app.task(run, name='run')

    def work():
        # The pool "solo" reserves no jobs, which a worker would forget with its connection.
        app.Worker(hostname=f'worker{os.getpid()}', pool='solo', quiet=True, loglevel='ERROR',
                   redirect_stdouts=False,
                   without_heartbeat=True, without_gossip=True, without_mingle=True).start()

    def add(numbers):
        with app.connection_for_write() as connection:
            producer = app.amqp.Producer(connection)
            for number in numbers:
                task.apply_async([number], producer=producer)

    return work, add


def with_rq():
    import redis
    from redis.backoff import ConstantBackoff
    from redis.retry import Retry
    from rq import Queue, SimpleWorker

    # Between the pop and the registry of started jobs, only the worker knows of a job. It drops
    # the job if one of its commands fails there, so each is repeated.
    retry = Retry(ConstantBackoff(0.1), -1)

    def repeated(step):
        return lambda *args, **named: retry.call_with_retry(lambda: step(*args, **named), say)

    class Worker(SimpleWorker):
        """These steps are transactions, which redis-py 4.3 does not repeat."""
        check_for_suspension = repeated(SimpleWorker.check_for_suspension)
        prepare_job_execution = repeated(SimpleWorker.prepare_job_execution)
        handle_job_success = repeated(SimpleWorker.handle_job_success)

    def queue():
        return Queue(connection=redis.Sentinel(sentinels).master_for(
            'synod', retry=retry, retry_on_error=[redis.ConnectionError]))

    def work():
        jobs = queue()
        Worker([jobs], connection=jobs.connection).work(logging_level='ERROR')

    def add(numbers):
        queue().enqueue_many([Queue.prepare_data('__main__.run', [number]) for number in numbers])

    return work, add


def end_with_parent():
    multiprocessing.parent_process().join()
    os._exit(0)


def watch(worker):
    threading.Thread(target=end_with_parent, daemon=True).start()
    try:
        worker()
    finally:
        say('a worker has ended')


work, add = {'celery': with_celery, 'rq': with_rq}[name]()
for _ in range(workers):
    processes.Process(target=watch, args=[work]).start()
for line in sys.stdin:
    match line.split():
        case ['pause']:
            resumed.clear()
        case ['resume']:
            resumed.set()
        case ['add', first, end]:
            add(range(int(first), int(end)))
            say(f'added {end}')
os._exit(0)
