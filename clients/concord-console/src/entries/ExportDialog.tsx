import { useMutation, useQuery } from "@tanstack/preact-query";
import { serverNow } from "../api/client";
import { list } from "../api/entries";
import { announce } from "../ui/announce";
import { Dialog } from "../ui/Dialog";
import { download } from "../ui/download";
import { entries, size, visible } from "../ui/format";
import { Loaded } from "../ui/Loaded";
import { Notice } from "../ui/Notice";
import { toLine } from "./files";

/** As many as one import takes. */
const ENTRIES_MAX = 10_000;
const BYTES_MAX = 64 * 1024 * 1024;
const PAGE = 200;
const TOO_LARGE = `The console exports up to ${entries(ENTRIES_MAX)} and ${size(BYTES_MAX)}. For more, use 'concord export'.`;

/** Reads all entries at one revision. */
async function readLines(namespace: string, prefix: string): Promise<string[]> {
    const lines: string[] = [];
    let characters = 0;
    let cursor: string | undefined;
    do {
        const page = await list({ namespace, prefix, cursor, limit: PAGE });
        for (const line of page.entries.map((entry) => toLine(entry, serverNow()))) {
            lines.push(line);
            characters += line.length;
        }
        if (characters > BYTES_MAX) throw new Error(TOO_LARGE);
        cursor = page.cursor;
    } while (cursor);
    return lines;
}

export function ExportDialog({
    namespace,
    prefix,
    onClose,
}: {
    namespace: string;
    prefix: string;
    onClose: () => void;
}) {
    const name = `${`${namespace}/${prefix}`.replace(/[^\p{L}\p{N}]+/gu, "-").replace(/^-|-$/g, "")}.jsonl`;
    const counted = useQuery({
        queryKey: ["count", namespace, prefix],
        queryFn: () => list({ namespace, prefix, "count-only": true }),
        gcTime: 0,
    });
    const fits = counted.data !== undefined && counted.data.count <= ENTRIES_MAX;
    const exporting = useMutation({ mutationFn: () => readLines(namespace, prefix), gcTime: 0 });

    function save(lines: string[]) {
        download(name, lines);
        announce(`Exported ${entries(lines.length)}.`);
        onClose();
    }

    return (
        <Dialog title={`Export ${visible(prefix) || namespace}`} onClose={onClose}>
            <Loaded query={counted}>
                {({ count }) => (
                    <>
                        <p>
                            <code>{name}</code> will have <strong>{entries(count)}</strong> with values, content types,
                            tags and times to live. It includes secrets and sessions.
                        </p>
                        {!fits && <Notice kind="warn">{TOO_LARGE}</Notice>}
                    </>
                )}
            </Loaded>
            {exporting.error && <Notice kind="bad">{exporting.error.message}</Notice>}
            <div class="row end">
                <button onClick={onClose}>Cancel</button>
                <button
                    class="primary"
                    disabled={!fits || exporting.isPending}
                    onClick={() => exporting.mutate(undefined, { onSuccess: save })}
                >
                    Export
                </button>
            </div>
        </Dialog>
    );
}
