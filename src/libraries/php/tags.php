<?php
// Overflows Symfony's cache with tags, and prints how many items outlive the invalidation of their
// tags: php tags.php PORT DATABASE
require 'Symfony/Component/Cache/autoload.php';

use Symfony\Component\Cache\Adapter\RedisTagAwareAdapter;

[, $port, $database] = $argv;
$redis = new Redis();
$redis->connect('127.0.0.1', (int) $port, 60, null, 0, 60);
$redis->select((int) $database);
$cache = new RedisTagAwareAdapter($redis, 'app', 3600);

/** @return string[] the names of the items */
function store(RedisTagAwareAdapter $cache, string $kind, int $first, int $count): array
{
    $names = array_map(fn (int $n) => "$kind$n", range($first, $first + $count - 1));
    foreach ($cache->getItems($names) as $name => $item) {
        $cache->saveDeferred($item->set(str_repeat('x', 2000))->tag("of-$name"));
    }
    $cache->commit();
    return $names;
}

/** @param string[] $names */
function hits(RedisTagAwareAdapter $cache, array $names): int
{
    $items = iterator_to_array($cache->getItems($names));
    return count(array_filter($items, fn ($item) => $item->isHit()));
}

$popular = store($cache, 'product', 0, 100);
for ($n = 0; $n < 6000; $n += 100) {
    hits($cache, $popular);
    store($cache, 'search', $n, 100);
}
$before = hits($cache, $popular);
$cache->invalidateTags(array_map(fn (string $name) => "of-$name", $popular));
echo hits($cache, $popular), " of $before";
