<?php
// A program that finds the leader with Predis, for PredisIT:
// php follow.php writer|worker SENTINEL_PORT...
// The writer adds numbers to a set until the key "stop" exists, and prints how many of them were
// acknowledged. The worker moves jobs from a queue to a set.
declare(strict_types=1);

// Version 1.1 is older than the deprecations of PHP 8.1.
error_reporting(E_ALL & ~E_DEPRECATED);
require 'Predis/autoload.php';

const NAME = 'predis-sentinel';

function connect(): Predis\Client
{
    $ports = array_slice($GLOBALS['argv'], 2);
    return new Predis\Client(
        array_map(fn (string $port) => "tcp://127.0.0.1:$port?read_write_timeout=1", $ports),
        ['replication' => 'sentinel', 'service' => 'synod', 'parameters' => ['read_write_timeout' => 2]],
    );
}

/** Tries until the command has an answer. A client uses each of its sentinels only once. */
function call(string $command, string|int ...$arguments): mixed
{
    static $redis;
    while (true) {
        try {
            $redis ??= connect();
            return $redis->$command(...$arguments);
        } catch (Predis\PredisException $error) {
            fwrite(STDERR, date('H:i:s ') . $error->getMessage() . "\n");
            $redis = null;
            usleep(100_000);
        }
    }
}

if ($argv[1] === 'writer') {
    for ($done = 0; !call('exists', 'stop'); $done++) {
        call('sadd', NAME, $done);
        usleep(50_000);
    }
    echo $done, "\n";
} else {
    while (($job = call('brpop', NAME . '-jobs', 1)[1] ?? null) !== 'stop') {
        if ($job !== null) {
            call('sadd', NAME . '-worker', $job);
        }
    }
}
