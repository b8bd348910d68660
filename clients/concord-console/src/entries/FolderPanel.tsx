import { Folder, Plus } from "lucide-preact";
import { useState } from "preact/hooks";
import { usePermissions } from "../session/permissions";
import { Concealed, isSession } from "../ui/Concealed";
import { entries, visible } from "../ui/format";
import { Loaded, More } from "../ui/Loaded";
import { Empty } from "../ui/Notice";
import { href } from "../ui/route";
import { Table } from "../ui/Table";
import { CopyFolder } from "./CopyDialogs";
import { DeleteFolder } from "./DeleteDialogs";
import { entryColumns, EntryRow } from "./EntryRow";
import { ExportDialog } from "./ExportDialog";
import { ImportDialog } from "./ImportDialog";
import { useLevel } from "./level";
import { entriesAt, historyAt } from "./place";
import { Crumbs } from "./PlaceBar";

/** One level of a folder, and what the user may do with the whole folder. */
export function FolderPanel(folder: { namespace: string; prefix: string }) {
    const { namespace, prefix } = folder;
    const user = usePermissions();
    const level = useLevel(user, namespace, prefix);
    const [dialog, setDialog] = useState<"Import" | "Export" | "Copy" | "Move" | "Delete">();
    const onClose = () => setDialog(undefined);
    const total = level.data?.count;
    const writes = !level.error && user.may(["read", "write"], namespace, folder);
    const deletes = !!total && !!prefix && user.may("delete", namespace, folder);
    const offered = {
        Import: writes,
        Export: !!total,
        Copy: !!total && user.writesAnything,
        Move: deletes && user.writesAnything,
        Delete: deletes,
    };

    return (
        <section class="card">
            <header>
                <Crumbs place={folder} addressOf={entriesAt} />
                {user.may("read", namespace, folder) && (
                    <a class="button quiet" href={historyAt(folder)}>
                        History
                    </a>
                )}
                {(["Import", "Export", "Copy", "Move", "Delete"] as const)
                    .filter((action) => offered[action])
                    .map((action) => (
                        <button
                            key={action}
                            class={action === "Delete" ? "quiet danger" : "quiet"}
                            onClick={() => setDialog(action)}
                        >
                            {action}
                        </button>
                    ))}
                {writes && (
                    <a class="button primary" href={href("entries", { ...folder, new: 1 })}>
                        <Plus /> New entry
                    </a>
                )}
            </header>
            <Loaded query={level}>
                {(data) =>
                    total === 0 ? (
                        <Empty title={prefix ? "This folder has no entries" : "This namespace has no entries"}>
                            {writes &&
                                "Create an entry, or import a file. A key with slashes, such as config/shop/limit, makes its folders."}
                        </Empty>
                    ) : (
                        <Concealed when={isSession(`${namespace}/${prefix}`)} what="sessions">
                            <Table label="Folders and entries" columns={entryColumns}>
                                {data.folders.map((inner) => (
                                    <tr key={`folder ${inner.prefix}`}>
                                        <td class="name">
                                            <a href={entriesAt({ namespace, prefix: inner.prefix })}>
                                                <Folder /> <code>{visible(inner.prefix.slice(prefix.length))}</code>
                                            </a>
                                        </td>
                                        <td class="number">{inner.count !== undefined && entries(inner.count)}</td>
                                        <td class="optional" colSpan={2} />
                                    </tr>
                                ))}
                                {data.entries.map((entry) => (
                                    <EntryRow key={`entry ${entry.key}`} {...folder} entry={entry} />
                                ))}
                            </Table>
                            <footer>
                                <span class="muted grow">
                                    {total === undefined
                                        ? "You may read these parts of the folder."
                                        : `${entries(total)} in all`}
                                </span>
                                <More query={level} />
                            </footer>
                        </Concealed>
                    )
                }
            </Loaded>
            {dialog === "Import" && <ImportDialog {...folder} onClose={onClose} />}
            {dialog === "Export" && <ExportDialog {...folder} onClose={onClose} />}
            {(dialog === "Copy" || dialog === "Move") && <CopyFolder {...folder} action={dialog} onClose={onClose} />}
            {dialog === "Delete" && <DeleteFolder {...folder} onClose={onClose} />}
        </section>
    );
}
