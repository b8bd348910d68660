// Uses Concord through the client of the generator `typescript-fetch`.
import * as concord from "./client";

declare const process: { env: Record<string, string> };

const configuration = new concord.Configuration({
  basePath: process.env.CONCORD_ENDPOINTS,
  accessToken: process.env.CONCORD_TOKEN,
});
const entries = new concord.EntriesApi(configuration);
const locks = new concord.CoordinationApi(configuration);

function check(actual: unknown, expected: unknown) {
  if (JSON.stringify(actual) !== JSON.stringify(expected)) {
    throw new Error(`expected ${JSON.stringify(expected)}, but got ${JSON.stringify(actual)}`);
  }
}

function statusOf(call: Promise<unknown>) {
  return call.then(() => 200, (refusal: concord.ResponseError) => refusal.response.status);
}

function withType(type: string): concord.InitOverrideFunction {
  return async ({ init }) => ({ headers: { ...init.headers, "Content-Type": type } });
}

async function main() {
  // Put and get. A key with a slash goes in the query.
  await entries.putEntry({ key: "typescript", body: new Blob([new Uint8Array([0, 255])]) });
  check([...new Uint8Array(await (await entries.getEntry({ key: "typescript" })).arrayBuffer())], [0, 255]);
  const key = "config/typescript/caf\u00e9 #1";
  await entries.putEntryByQuery({ key, body: new Blob(["red"]), concordReason: "first" }, withType("text/plain"));
  await entries.putEntryByQuery({ key, body: new Blob(["green"]) }, withType("text/plain"));
  check(await (await entries.getEntryByQuery({ key })).text(), "green");
  check(await statusOf(entries.getEntryByQuery({ key: "config/typescript/missing" })), 404);

  // Transaction
  const transactions = new concord.TransactionsApi(configuration);
  const transaction: concord.Transaction = {
    compare: [{ key: "config/typescript/limits", target: "exists", operand: false }],
    then: [{ op: "put", key: "config/typescript/limits", value: { items: 3 } }],
  };
  check((await transactions.transact({ transaction })).succeeded, true);
  check((await transactions.transact({ transaction })).succeeded, false);

  // List
  const page = await entries.getEntries({ prefix: "config/typescript/", limit: 1 });
  const rest = await entries.getEntries({ prefix: "config/typescript/", cursor: page.cursor });
  check([...page.entries, ...rest.entries].map((entry) => entry.value), ["green", { items: 3 }]);

  // Lock
  const lock = await locks.acquireLock({ name: "typescript", ttl: "5m" });
  check(await statusOf(locks.acquireLock({ name: "typescript" })), 409);
  const fenced = { key: "typescript", body: new Blob(["protected"]), concordFence: lock.fence };
  await entries.putEntry(fenced);
  await locks.releaseLock({ name: "typescript", token: lock.token });
  check(await statusOf(entries.putEntry(fenced)), 412);

  // History
  const history = new concord.HistoryApi(configuration);
  check((await history.listVersions({ key })).versions.map((version) => version.reason), [undefined, "first"]);
  check((await history.undo({ key })).updated, 1);

  // Other binary bodies
  const emptyBatch = new Blob([new Uint8Array([1, 1, 0, 0])]);
  check((await new concord.BatchApi(configuration).batch({ body: emptyBatch })).size > 0, true);
  check((await (await new concord.ClusterApi(configuration).backUp()).text()).includes("protected"), true);

  check((await entries.deleteEntries({ prefix: "config/typescript/" }))?.deleted, 2);

  // An answer with unknown members
  const later = new concord.CoordinationApi(new concord.Configuration({ basePath: process.env.LATER_RELEASE }));
  check((await later.getLock({ name: "later" })).holders.length, 1);
  console.log("done");
}

main();
