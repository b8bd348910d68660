import { expect, test } from "vitest";
import { trafficBetween } from "./traffic";

function member(id: string, uptimeMillis: number, reads: number, latency = [0, 0, 0]) {
    return { id, uptimeMillis, requests: { reads, writes: 0, batches: 0, errors: 0, latency } };
}

const checkup = (...members: ReturnType<typeof member>[]) => ({ members, latencyBoundsMillis: [10, 20] });

test("the rates of the members add up, each by its own clock", () => {
    const before = checkup(member("n1", 1_000, 10), member("n2", 50_000, 0));
    const after = checkup(member("n1", 3_000, 30), member("n2", 54_000, 20));

    expect(trafficBetween(before, after)).toMatchObject({ reads: 15, writes: 0, p50: undefined });
});

test("a member that has restarted or was missing causes no spike", () => {
    const before = checkup(member("n1", 1_000, 0), member("n2", 50_000, 0), member("n3", 1_000, 900));
    const after = checkup(member("n1", 2_000, 5), member("n2", 900, 7), member("n3", 2_000, 1), member("n4", 9, 800));

    expect(trafficBetween(before, after)?.reads).toBe(5);
});

test("the same checkup twice says nothing", () => {
    expect(trafficBetween(checkup(member("n1", 1_000, 3)), checkup(member("n1", 1_000, 3)))).toBeUndefined();
});

test("latency is that of the requests between the checkups", () => {
    const before = checkup(member("n1", 1_000, 500, [500, 0, 0]));
    const after = checkup(member("n1", 2_000, 600, [510, 80, 10]));

    expect(trafficBetween(before, after)).toMatchObject({ p50: 15, p99: 20 });
});
