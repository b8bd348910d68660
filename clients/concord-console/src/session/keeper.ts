/** A shared worker that keeps the credentials in memory for all tabs. Every storage of a browser can reach the disk. */
import type { Credentials } from "./credentials";

let kept: Credentials | null = null;
const tabs = new Set<MessagePort>();

addEventListener("connect", (event) => {
    for (const tab of (event as MessageEvent).ports) {
        tabs.add(tab);
        tab.onmessage = ({ data }: MessageEvent<Credentials | null | "ask">) => {
            if (data !== "ask") kept = data;
            for (const receiver of data === "ask" ? [tab] : tabs) receiver.postMessage(kept);
        };
    }
});
