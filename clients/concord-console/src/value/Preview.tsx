import { useQuery } from "@tanstack/preact-query";
import type { Schemas } from "../api/client";
import { once } from "../api/live";
import { Loaded } from "../ui/Loaded";
import { Notice } from "../ui/Notice";
import { Differences, summaryOf } from "./Differences";

type Edited = Schemas["Edited"];

/** The version of each entry that an edit would replace. */
const replaced = ({ differences = [] }: Edited) =>
    JSON.stringify(differences.map(({ key, before, after }) => [key, before?.revision, after?.bytes]));

/** Runs an import, a copy, a move or an undo without effect. The preview stands still while the user reads it. */
export function usePreview(identity: unknown[], dryRun: (() => Promise<Edited>) | undefined) {
    const query = useQuery({
        queryKey: ["preview", ...identity],
        queryFn: () => dryRun?.() ?? null,
        enabled: !!dryRun,
        ...once,
    });
    const edit = query.data ?? undefined;
    return {
        data: edit,
        error: query.error,
        hasChanges: !!edit && edit.created + edit.updated + edit.deleted > 0,
        /** Runs the preview again, and throws if its result differs from the one that the user has seen. */
        confirm: async (): Promise<Edited> => {
            const { data } = await query.refetch({ throwOnError: true });
            if (data && edit && replaced(data) === replaced(edit)) return data;
            throw new Error(
                "Nothing was written, because entries have changed since the preview. Check the new preview.",
            );
        },
    };
}

export function Preview({ preview }: { preview: ReturnType<typeof usePreview> }) {
    return (
        <Loaded query={preview}>
            {(edit) => (
                <>
                    <Notice kind="info">
                        <span role="status">
                            {preview.hasChanges ? `Preview: ${summaryOf(edit)}.` : "Nothing would change."}
                        </span>
                    </Notice>
                    <Differences differences={edit.differences ?? []} />
                </>
            )}
        </Loaded>
    );
}
