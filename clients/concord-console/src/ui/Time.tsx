import { useEffect, useState } from "preact/hooks";
import { serverNow } from "../api/client";
import { duration } from "./format";

const absolute = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "medium" });

/** A point in time, in the user's time zone. */
export function Time({ at }: { at: string }) {
    return (
        <time class="nowrap" dateTime={at} title={at}>
            {absolute.format(new Date(at))}
        </time>
    );
}

/** The distance to a point in time, which it keeps up to date: "5 min ago", "in 20 s". */
export function Relative({ at, future }: { at: string; future?: boolean }) {
    const [, tick] = useState(0);
    const millis = (Date.parse(at) - serverNow()) * (future ? 1 : -1);
    const tickMillis = millis < 180_000 ? 1_000 : 30_000;
    useEffect(() => {
        const timer = setInterval(() => tick(Date.now()), tickMillis);
        return () => clearInterval(timer);
    }, [tickMillis]);
    return (
        <time class="nowrap" dateTime={at} title={absolute.format(new Date(at))}>
            {future ? `in ${duration(millis)}` : millis < 5_000 ? "just now" : `${duration(millis)} ago`}
        </time>
    );
}
