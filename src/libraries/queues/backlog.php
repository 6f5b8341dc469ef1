<?php
// Adds a delayed job with Laravel, or takes a job: php backlog.php PORT later|pop
require_once 'Illuminate/Queue/autoload.php';

use Illuminate\Container\Container;
use Illuminate\Queue\RedisQueue;
use Illuminate\Redis\RedisManager;

[, $port, $action] = $argv;
$container = new Container();
$server = ['host' => '127.0.0.1', 'port' => (int) $port, 'read_timeout' => 120];
$queue = new RedisQueue(new RedisManager($container, 'phpredis', ['default' => $server]));
$queue->setContainer($container);

if ($action === 'later') {
    $queue->later(0, 'Mail');
} else {
    echo $queue->pop()?->getName();
}
