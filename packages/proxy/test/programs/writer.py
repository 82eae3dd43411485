"""Increments a counter in database 2 until stdin has a line, while subscribed and blocked in BLPOP. Never retries."""

import json
import sys
import threading

import redis

connect = {"port": int(sys.argv[1]), "db": 2, "client_name": "python"}
client = redis.Redis(single_connection_client=True, **connect)
subscriber = redis.Redis(**connect).pubsub()
subscriber.subscribe("news")
subscriber.get_message(timeout=10)

popped = []
waiting = threading.Thread(target=lambda: popped.append(redis.Redis(**connect).blpop("list", 0)))
waiting.start()

stop = threading.Event()
threading.Thread(target=lambda: (sys.stdin.readline(), stop.set())).start()

count = client.incr("python")
print("ready", flush=True)
while not stop.is_set():
    count = client.incr("python")

client.rpush("list", "item")
waiting.join()
client.publish("news", "after")
message = subscriber.get_message(timeout=10)
print(
    json.dumps(
        {
            "name": client.client_getname(),
            "lost": count - int(client.get("python")),
            "popped": popped[0][1].decode(),
            "message": message["data"].decode(),
        }
    )
)
