"""Uses Concord through the client of the generator `python`."""
import os

import openapi_client as concord
from openapi_client.exceptions import ApiException

client = concord.ApiClient(
    concord.Configuration(host=os.environ["CONCORD_ENDPOINTS"], access_token=os.environ["CONCORD_TOKEN"]))
entries = concord.EntriesApi(client)
locks = concord.CoordinationApi(client)


def status_of(call):
    try:
        call()
    except ApiException as refusal:
        return refusal.status


# Put and get. A key with a slash goes in the query.
entries.put_entry("python", body=b"\x00\xff")
assert entries.get_entry("python") == b"\x00\xff"
key = "config/python/caf\u00e9 #1"
entries.put_entry_by_query(key, body=b"red", concord_reason="first", _content_type="text/plain")
assert entries.put_entry_by_query(key, body=b"green", var_return="previous", _content_type="text/plain") == b"red"
assert entries.get_entry_by_query(key) == b"green"
assert status_of(lambda: entries.get_entry_by_query("config/python/missing")) == 404

# Transaction
create = concord.Transaction(
    compare=[concord.Comparison(key="config/python/limits", target="exists", operand=False)],
    then=[concord.Step(op="put", key="config/python/limits", value={"items": 3})])
assert concord.TransactionsApi(client).transact(create).succeeded
assert not concord.TransactionsApi(client).transact(create).succeeded
assert entries.get_entry_by_query("config/python/limits") == b'{"items":3}'

# List
page = entries.get_entries(prefix="config/python/", limit=1)
rest = entries.get_entries(prefix="config/python/", cursor=page.cursor)
assert [entry.value for entry in page.entries + rest.entries] == ["green", {"items": 3}]

# Lock
lock = locks.acquire_lock("python", ttl="5m")
assert status_of(lambda: locks.acquire_lock("python")) == 409
entries.put_entry("python", body=b"protected", concord_fence=lock.fence)
locks.release_lock(name="python", token=lock.token)
assert status_of(lambda: entries.put_entry("python", body=b"late", concord_fence=lock.fence)) == 412

# History
history = concord.HistoryApi(client)
assert [version.reason for version in history.list_versions(key=key).versions] == [None, "first"]
assert history.undo(key=key).updated == 1
assert entries.get_entry_by_query(key) == b"red"

# Other binary bodies
locks.campaign("python", body=b"node-7", _content_type="text/plain")
assert locks.get_election("python").holders[0].value == "node-7"
assert len(concord.BatchApi(client).batch(body=b"\x01\x01\x00\x00")) > 0
assert b"protected" in concord.ClusterApi(client).back_up()

# A watch never ends, so the client must not wait for the whole answer.
events = concord.WatchApi(client).watch_without_preload_content(
    key=key, from_revision=1, _headers={"Accept": "text/event-stream"})
assert any(b'"value":"green"' in line for line in iter(events.readline, b""))
events.close()

assert entries.delete_entries(prefix="config/python/").deleted == 2

# An answer with unknown members
later = concord.ApiClient(concord.Configuration(host=os.environ["LATER_RELEASE"]))
assert len(concord.CoordinationApi(later).get_lock("later").holders) == 1
print("done")
