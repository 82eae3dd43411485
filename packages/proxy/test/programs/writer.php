<?php
/** Runs transactions, scripts and list commands in a loop until stdin has a line. Never retries. */
$client = new Redis();
$client->connect('127.0.0.1', (int) $argv[1], 60);
$client->setOption(Redis::OPT_MAX_RETRIES, 0);
$client->select(4);
$script = "return redis.call('INCR', KEYS[1])";

echo "ready\n";
stream_set_blocking(STDIN, false);
$count = 0;
$popped = [];
while (fgets(STDIN) === false) {
    $client->multi()->incr('php')->get('php')->exec();
    // Falls back to EVAL if the server does not know the script, as libraries do.
    $count = $client->evalSha(sha1($script), ['php'], 1) ?: $client->eval($script, ['php'], 1);
    $client->rPush('php:list', 'item');
    $popped[] = $client->blPop(['php:list'], 10)[1] ?? 'nothing';
}
echo json_encode(['lost' => $count - (int) $client->get('php'), 'popped' => array_values(array_unique($popped))]), "\n";
