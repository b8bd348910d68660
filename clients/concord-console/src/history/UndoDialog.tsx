import { api, body } from "../api/client";
import type { Place } from "../entries/place";
import { ChangeDialog, type WriteHeaders } from "../ui/ChangeDialog";
import { summaryOf } from "../value/Differences";
import { Preview, usePreview } from "../value/Preview";

export interface Undo {
    title: string;
    query: { revision: number } | (Place & { to: string });
}

/** Shows what an undo would change, and applies exactly that. */
export function UndoDialog({
    undo: { title, query },
    onClose,
    onDone,
}: {
    undo: Undo;
    onClose: () => void;
    onDone: () => void;
}) {
    const preview = usePreview(["undo", query], () =>
        body(api.POST("/v1/undo", { params: { query: { ...query, "dry-run": true } } })),
    );

    async function run(header: WriteHeaders) {
        // The server refuses the undo of a commit by itself if one of its entries has changed.
        const condition = "revision" in query ? {} : { "unchanged-since": preview.data?.revision };
        return `Done: ${summaryOf(await body(api.POST("/v1/undo", { params: { query: { ...query, ...condition }, header } })))}.`;
    }

    return (
        <ChangeDialog
            title={title}
            action="Apply"
            wide
            danger={!!preview.data?.deleted}
            disabled={!preview.hasChanges}
            check={preview.confirm}
            run={run}
            onClose={onClose}
            onDone={onDone}
        >
            <Preview preview={preview} />
        </ChangeDialog>
    );
}
